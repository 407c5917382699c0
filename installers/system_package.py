"""Packages for Debian and for distributions with RPM.

Both hold the folder of the portable tarball, as the Python of most distributions is too old.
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

from click.shell_completion import get_completion_class

from ha_report.commands.main import main
from installers.man_pages import man_pages
from installers.programs import ROOT

LIBRARY = Path("usr/lib/ha-report")
DEBIAN_FILES = Path(__file__).with_name("debian")
MAINTAINER = "The developers of ha-report <ha-report@localhost>"
EXECUTABLES = ("ha-report", "bin/python")  # in LIBRARY
SUMMARY = "Says what failed in a Pacemaker cluster, where, why, and what to do about it"
TEXT = """\
ha-report reads what a Pacemaker cluster left behind, logs and status outputs,
and writes one HTML page that quotes the log lines as proof.
"""
COMPLETIONS = {
    "bash": "usr/share/bash-completion/completions/ha-report",
    "zsh": "usr/share/zsh/vendor-completions/_ha-report",
    "fish": "usr/share/fish/vendor_completions.d/ha-report.fish",
}
CONTROL = """\
Package: ha-report
Version: {version}
Architecture: amd64
Maintainer: {maintainer}
Section: admin
Priority: optional
Depends: libc6 (>= 2.28)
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
# Users cannot write bytecode there, so the installation does.  As no package lists it, root's runs change no listed file.
COMPILE = "/usr/lib/ha-report/bin/python -I -m compileall -q /usr/lib/ha-report/lib"
FORGET = "find /usr/lib/ha-report -name __pycache__ -prune -exec rm -rf {} +\n"
POSTINST = f'#!/bin/sh\nset -e\n[ "$1" != configure ] || {COMPILE}\n'
PRERM = f"#!/bin/sh\nset -e\n{FORGET}"
SPEC = """\
Name: ha-report
Version: {version}
Release: 1
Summary: {summary}
# That of ha-report itself; /usr/lib/ha-report/licenses has those of the other parts.
License: GPL-2.0-or-later
Requires: glibc >= 2.28
Recommends: openssh-clients
AutoReqProv: no
%global __os_install_post %{{nil}}
%global debug_package %{{nil}}
# These links would clash with those of any other package that includes one of the same libraries.
%global _build_id_links none
# The default, level 9, takes several times as long for nearly the same size.
%global _binary_payload w6.gzdio

%description
{text}
%install
cp -a {tree}/. %{{buildroot}}

# On an upgrade, only this step follows the clean-up of the old package.
%posttrans
{compile} || :

%preun
{forget}
%files
{files}
"""


def sortable(version: str) -> str:
    """Return a version for dpkg and rpm, which sort only what follows a tilde before the release: 1.0~rc1.

    File names keep the plain version, as GitHub renames a release's files that have special characters.
    """
    public, plus, local = version.partition("+")
    return re.sub(r"(a|b|rc)(?=\d)", r"~\1", public).replace(".dev", "~~dev") + plus + local


def tree(portable_folder: Path, root: Path) -> Path:
    """Put the program, its manual pages and the completions of shells at their places below `root`."""
    library = root / LIBRARY
    shutil.copytree(portable_folder, library, ignore=shutil.ignore_patterns("__pycache__"))
    (library / "README.txt").unlink(missing_ok=True)  # says how to install the tarball
    (root / "usr/bin").mkdir()
    for name, page in man_pages().items():
        write(root / f"usr/share/man/man1/{name}.1.gz", _gzipped(page.encode()))
    for shell, place in COMPLETIONS.items():
        completion = get_completion_class(shell)
        assert completion  # click knows these shells
        write(root / place, completion(main, {}, "ha-report", "_HA_REPORT_COMPLETE").source())
    executables = {library / name for name in EXECUTABLES}
    for path in (root, *root.rglob("*")):
        path.chmod(0o755 if path.is_dir() or path in executables else 0o644)
    (root / "usr/bin/ha-report").symlink_to("../lib/ha-report/ha-report")
    return root


def write(path: Path, content: str | bytes, mode: int = 0o644) -> None:
    """Write a file, and the folders above it."""
    path.parent.mkdir(parents=True, exist_ok=True)
    data = content if isinstance(content, bytes) else content.encode()
    path.write_bytes(data)
    path.chmod(mode)


def build_deb(files: Path, version: str, dist: Path) -> Path:
    """Build the package for Debian; deb(5), deb-control(5)."""
    files = Path(shutil.copytree(files, files.with_name("deb-tree"), symlinks=True))
    _add_debian_documents(files, version)
    control = CONTROL.format(
        version=sortable(version), maintainer=MAINTAINER, summary=SUMMARY,
        text="\n".join(f" {line}" for line in TEXT.splitlines()),
        kilobytes=sum(path.stat().st_size for path in _regular_files(files)) >> 10,
    )  # fmt: skip
    write(files / "DEBIAN/md5sums", _md5sums(files))
    write(files / "DEBIAN/control", control)
    write(files / "DEBIAN/postinst", POSTINST, 0o755)
    write(files / "DEBIAN/prerm", PRERM, 0o755)
    for folder in filter(Path.is_dir, files.rglob("*")):
        folder.chmod(0o755)
    product = dist / f"ha-report_{version}_amd64.deb"
    output("dpkg-deb", "--root-owner-group", "--build", files, product)
    return product


def _add_debian_documents(files: Path, version: str) -> None:
    """Add what chapter 12 of Debian's policy asks for, and the reasons for our exceptions to that policy."""
    folder = files / "usr/share/doc/ha-report"
    date = formatdate(float(os.environ.get("SOURCE_DATE_EPOCH") or time.time()))
    changelog = CHANGELOG.format(version=sortable(version), maintainer=MAINTAINER, date=date)
    write(folder / "changelog.gz", _gzipped(changelog.encode()))
    write(folder / "NEWS.gz", _gzipped((ROOT / "CHANGELOG.md").read_bytes()))
    write(folder / "copyright", (DEBIAN_FILES / "copyright").read_bytes())
    write(files / "usr/share/lintian/overrides/ha-report", (DEBIAN_FILES / "lintian-overrides").read_bytes())


def _md5sums(files: Path) -> str:
    """Return the checksums that `dpkg --verify` compares; deb-md5sums(5)."""
    return "".join(
        f"{hashlib.md5(path.read_bytes(), usedforsecurity=False).hexdigest()}  {path.relative_to(files)}\n"
        for path in _regular_files(files)
    )


def _regular_files(folder: Path) -> list[Path]:
    return sorted(path for path in folder.rglob("*") if path.is_file(follow_symlinks=False))


def build_rpm(files: Path, version: str, dist: Path) -> Path:
    """Build the package for distributions with RPM; rpm-spec(5)."""
    files = Path(shutil.copytree(files, files.with_name("rpm-tree"), symlinks=True))
    (files / COMPLETIONS["zsh"]).parent.rename(files / "usr/share/zsh/site-functions")  # as these distributions call it
    spec = files.with_name("ha-report.spec")
    places = ["/usr/lib/ha-report", "/usr/bin/ha-report", "/usr/share/man/man1/*", "/usr/share/zsh/site-functions/*"]
    places += [f"/{COMPLETIONS[shell]}" for shell in ("bash", "fish")]
    write(
        spec,
        SPEC.format(
            version=sortable(version), summary=SUMMARY, text=TEXT, tree=files, compile=COMPILE, forget=FORGET,
            files="\n".join(places),
        ),
    )  # fmt: skip
    folder = files.with_name("rpm")
    output("rpmbuild", "-bb", "--define", f"_topdir {folder}", "--define", f"_rpmdir {folder}", spec)
    [built] = folder.rglob("*.rpm")
    product = dist / built.name.replace(sortable(version), version)
    return Path(shutil.move(built, product))  # the temporary directory may be on another file system


def output(*command: object) -> str:
    """Return what a command prints."""
    return subprocess.run(list(map(str, command)), check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


def _gzipped(content: bytes) -> bytes:
    """Return `content` at gzip's highest level, as Debian's policy (12.1, 12.3) asks for manuals and changelogs."""
    return gzip.compress(content, compresslevel=9, mtime=0)
