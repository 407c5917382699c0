"""Packages for Debian and for distributions with RPM.

The program lies in a folder of its own, as its top-level packages are no names for a shared one.  What a distribution
has comes from there; the rest, which is compiled, is for the distribution's own version of Python.
"""

import gzip
import hashlib
import os
import re
import shutil
import subprocess
import time
from email.utils import formatdate
from pathlib import Path
from typing import NamedTuple

from click.shell_completion import get_completion_class

from ha_report.commands.main import main
from installers.man_pages import man_pages
from installers.programs import ROOT

LIBRARY = Path("usr/lib/ha-report")
DEBIAN_FILES = Path(__file__).with_name("debian")
MAINTAINER = "The developers of ha-report <ha-report@localhost>"
# Python packages that come from the distribution, and what it calls them; tzdata is also a package of its own there.
FROM_DISTRIBUTION = {"click", "jinja2", "markupsafe", "python-dateutil", "pyyaml", "six", "tzdata"}
DEBIAN_DEPENDS = (
    "libc6 (>= 2.28)",  # this and the next two are for the compiled modules
    "libgcc-s1",
    "libstdc++6",
    "python3-click (>= 8.1)",
    "python3-dateutil (>= 2.8.2)",
    "python3-jinja2 (>= 3.1)",
    "python3-yaml (>= 6.0)",
    "tzdata",
)
RPM_REQUIRES = (
    "python3dist(click) >= 8.1",
    "python3dist(python-dateutil) >= 2.8.2",
    "python3dist(jinja2) >= 3.1",
    "python3dist(pyyaml) >= 6.0",
    "tzdata",
)
SUMMARY = "Says what failed in a Pacemaker cluster, where, why, and what to do about it"
TEXT = """\
ha-report reads what a Pacemaker cluster left behind, logs and status outputs,
and writes one HTML page that quotes the log lines as proof.
"""
PROGRAM = """\
#!/usr/bin/python3
import sys

sys.path.insert(0, "/usr/lib/ha-report")

from ha_report.__main__ import main

main()
"""
COMPLETIONS = {
    "bash": "usr/share/bash-completion/completions/ha-report",
    "zsh": "usr/share/zsh/vendor-completions/_ha-report",
    "fish": "usr/share/fish/vendor_completions.d/ha-report.fish",
}
CONTROL = """\
Package: ha-report
Version: {version}
Architecture: {architecture}
Maintainer: {maintainer}
Section: admin
Priority: optional
Depends: python3 (>= {python}~), python3 (<< {next_python}~), {depends}
Recommends: openssh-client
Installed-Size: {kilobytes}
Description: {summary}
{text}
"""
CHANGELOG = """\
ha-report ({version}) unstable; urgency=medium

  * See NEWS.gz for the changes.

 -- {maintainer}  {date}
"""
# Python and Jinja2 keep what they compiled beside the sources; py3compile(1) is Debian's tool for the former.
FORGET = "find /usr/lib/ha-report -name __pycache__ -prune -exec rm -rf {} +\n"
POSTINST = '#!/bin/sh\nset -e\n[ "$1" != configure ] || py3compile /usr/lib/ha-report\n'
PRERM = f"#!/bin/sh\nset -e\n{FORGET}"
SPEC = """\
Name: ha-report
Version: {version}
Release: 1
Summary: {summary}
License: GPL-2.0-or-later
Requires: python(abi) = {python}
{requires}
Recommends: openssh-clients
AutoReqProv: no
%global __os_install_post %{{nil}}
%global debug_package %{{nil}}
# The default, level 9, takes several times as long for nearly the same size.
%global _binary_payload w6.gzdio

%description
{text}
%install
cp -a {tree}/. %{{buildroot}}

# Users cannot write bytecode there.  On an upgrade, only this step follows the clean-up of the old package.
%posttrans
/usr/bin/python3 -I -m compileall -qq /usr/lib/ha-report || :

%preun
{forget}
%files
{files}
"""


class Package(NamedTuple):
    """What a package says of itself."""

    version: str
    python: str  # the distribution's, such as 3.11

    @property
    def sortable_version(self) -> str:
        """The version for dpkg and rpm, which sort only what follows a tilde before the release: 1.0~rc1.

        File names keep the plain version, as GitHub renames a release's files that have special characters.
        """
        public, plus, local = self.version.partition("+")
        return re.sub(r"(a|b|rc)(?=\d)", r"~\1", public).replace(".dev", "~~dev") + plus + local


def tree(site: Path, root: Path) -> Path:
    """Put the program, its manual pages and the completions of shells at their places below `root`."""
    library = root / LIBRARY
    library.parent.mkdir(parents=True)
    site.rename(library)
    shutil.rmtree(library / "bin", ignore_errors=True)
    write(root / "usr/bin/ha-report", PROGRAM, 0o755)
    for name, page in man_pages().items():
        write(root / f"usr/share/man/man1/{name}.1.gz", gzip.compress(page.encode(), mtime=0))
    for shell, place in COMPLETIONS.items():
        completion = get_completion_class(shell)
        assert completion  # click knows these shells
        write(root / place, completion(main, {}, "ha-report", "_HA_REPORT_COMPLETE").source())
    for path in (root, *root.rglob("*")):
        mode = 0o755 if path.is_dir() or path.parent == root / "usr/bin" else 0o644
        path.chmod(mode)
    return root


def write(path: Path, content: str | bytes, mode: int = 0o644) -> None:
    """Write a file, and the folders above it."""
    path.parent.mkdir(parents=True, exist_ok=True)
    data = content if isinstance(content, bytes) else content.encode()
    path.write_bytes(data)
    path.chmod(mode)


def build_deb(files: Path, package: Package, dist: Path) -> Path:
    """Build the package for Debian; deb(5), deb-control(5)."""
    files = Path(shutil.copytree(files, files.with_name("deb-tree")))
    _add_debian_documents(files, package)
    architecture = output("dpkg", "--print-architecture")
    major, minor = map(int, package.python.split("."))
    control = CONTROL.format(
        version=package.sortable_version, maintainer=MAINTAINER, architecture=architecture,
        python=package.python, next_python=f"{major}.{minor + 1}",
        depends=", ".join(DEBIAN_DEPENDS), summary=SUMMARY, text="".join(f" {line}\n" for line in TEXT.splitlines()).rstrip("\n"),
        kilobytes=sum(path.stat().st_size for path in files.rglob("*") if path.is_file()) >> 10,
    )  # fmt: skip
    write(files / "DEBIAN/md5sums", _md5sums(files))
    write(files / "DEBIAN/control", control)
    write(files / "DEBIAN/postinst", POSTINST, 0o755)
    write(files / "DEBIAN/prerm", PRERM, 0o755)
    for folder in filter(Path.is_dir, files.rglob("*")):
        folder.chmod(0o755)
    product = dist / f"ha-report_{package.version}_{architecture}.deb"
    output("dpkg-deb", "--root-owner-group", "--build", files, product)
    return product


def _add_debian_documents(files: Path, package: Package) -> None:
    """Add what chapter 12 of Debian's policy asks for, and the reasons for our exceptions to that policy."""
    folder = files / "usr/share/doc/ha-report"
    date = formatdate(float(os.environ.get("SOURCE_DATE_EPOCH") or time.time()))
    changelog = CHANGELOG.format(version=package.sortable_version, maintainer=MAINTAINER, date=date)
    write(folder / "changelog.gz", gzip.compress(changelog.encode(), mtime=0))
    write(folder / "NEWS.gz", gzip.compress((ROOT / "CHANGELOG.md").read_bytes(), mtime=0))
    write(folder / "copyright", (DEBIAN_FILES / "copyright").read_bytes())
    write(files / "usr/share/lintian/overrides/ha-report", (DEBIAN_FILES / "lintian-overrides").read_bytes())


def _md5sums(files: Path) -> str:
    """Return the checksums that `dpkg --verify` compares; deb-md5sums(5)."""
    return "".join(
        f"{hashlib.md5(path.read_bytes(), usedforsecurity=False).hexdigest()}  {path.relative_to(files)}\n"
        for path in sorted(files.rglob("*"))
        if path.is_file()
    )


def build_rpm(files: Path, package: Package, dist: Path) -> Path:
    """Build the package for distributions with RPM; rpm-spec(5)."""
    files = Path(shutil.copytree(files, files.with_name("rpm-tree")))
    (files / COMPLETIONS["zsh"]).parent.rename(files / "usr/share/zsh/site-functions")  # as these distributions call it
    spec = files.with_name("ha-report.spec")
    places = ["/usr/lib/ha-report", "/usr/bin/ha-report", "/usr/share/man/man1/*", "/usr/share/zsh/site-functions/*"]
    places += [f"/{COMPLETIONS[shell]}" for shell in ("bash", "fish")]
    write(
        spec,
        SPEC.format(
            version=package.sortable_version, python=package.python, summary=SUMMARY, text=TEXT, tree=files, forget=FORGET,
            requires="\n".join(f"Requires: {name}" for name in RPM_REQUIRES), files="\n".join(places),
        ),
    )  # fmt: skip
    folder = files.with_name("rpm")
    output("rpmbuild", "-bb", "--define", f"_topdir {folder}", "--define", f"_rpmdir {folder}", spec)
    [built] = folder.rglob("*.rpm")
    product = dist / built.name.replace(package.sortable_version, package.version)
    return Path(shutil.move(built, product))  # the temporary directory may be on another file system


def output(*command: object) -> str:
    """Return what a command prints."""
    return subprocess.run(list(map(str, command)), check=True, stdout=subprocess.PIPE, text=True).stdout.strip()
