"""Builds what installs ha-report without a package registry.

    python -m installers.build wheel portable web wheelhouse pyz deb rpm [--checksums] [--into dist]

What several of them need is made once.
"""

import argparse
import hashlib
import shutil
import subprocess
import sys
from functools import cached_property
from importlib.metadata import distributions
from pathlib import Path
from tempfile import TemporaryDirectory
from zipfile import ZIP_DEFLATED, ZipFile

from installers import system_package
from installers.portable.tarball import build_tarball
from installers.programs import ROOT, locked_versions, require_locked, run
from installers.web.page import build_page

SYSTEM_PYTHON = "/usr/bin/python3"  # that a Debian or RPM package is for
# No command needs them, only `ha_report.load`; they are four fifths of the size.
FOR_NOTEBOOKS = {"numpy", "pandas", "pytz"}
# Compiled packages are for one version of Python.  This runs before shiv's own code, which old versions cannot read.
VERSION_CHECK = """import sys
found = "%d.%d" % sys.version_info[:2]
if found != "{version}":
    sys.exit(
        "This ha-report.pyz needs Python {version}, and this is %s: run it with python{version}, "
        "or use the portable tarball, which has its own Python." % found
    )
"""
# Without its own version, any python3 starts the file, so that the check above can say what is missing.
PYZ_LAUNCHER = """#!/bin/sh
exec "$(command -v python{version} || echo python3)" "$0" "$@"
"""


class Builder:
    """Builds the products into the folder `dist`."""

    def __init__(self, dist: Path, scratch: Path) -> None:
        self.dist = dist
        self.scratch = scratch

    @cached_property
    def built_wheel(self) -> Path:
        """The wheel of ha-report."""
        folder = self.scratch / "wheel"
        run(sys.executable, "-m", "build", "--wheel", "--no-isolation", "--outdir", folder, ROOT)
        [wheel] = folder.iterdir()
        return wheel

    @property
    def version(self) -> str:
        """The version of ha-report."""
        return self.built_wheel.name.split("-")[1]

    def wheel(self) -> Path:
        """Build the wheel."""
        return Path(shutil.copy(self.built_wheel, self.dist))

    def portable(self) -> Path:
        """Build the tarball that has its own Python."""
        return build_tarball(self.built_wheel, self.version, self.scratch / "portable", self.dist)

    def web(self) -> Path:
        """Build the page that runs the program in a browser."""
        return build_page(self.built_wheel, self.version, self.scratch / "web", self.dist)

    def wheels(self, python: str) -> Path:
        """Return a folder with all wheels that an interpreter needs, as the lock pins them."""
        folder = self.scratch / f"wheels-{version_of(python)}"
        if not folder.exists():
            constraints = self.scratch / "constraints.txt"
            constraints.write_text(locked_versions())
            pinned = ("--only-binary", ":all:", "--constraint", constraints)
            pip(python, "download", *pinned, "--dest", folder, f"{self.built_wheel}[fast]")
            for wheel in folder.iterdir():
                if wheel.name != self.built_wheel.name:
                    require_locked(wheel)
        return folder

    def site(self, python: str, name: str, without: set[str]) -> Path:
        """Return a new folder with ha-report and the packages that it needs, but for some."""
        installed = self.scratch / f"installed-{version_of(python)}"
        if not installed.exists():
            offline = ("--no-index", "--find-links", self.wheels(python))
            pip(python, "install", "--no-compile", *offline, "--target", installed, f"{self.built_wheel}[fast]")
            remove_packages(installed, FOR_NOTEBOOKS)
        folder = Path(shutil.copytree(installed, self.scratch / name))
        remove_packages(folder, without)
        return folder

    def wheelhouse(self) -> Path:
        """Build the folder from which pip installs without a registry."""
        return Path(shutil.copytree(self.wheels(sys.executable), self.dist / "wheelhouse", dirs_exist_ok=True))

    def pyz(self) -> Path:
        """Build the single file, which needs the version of Python that builds it."""
        version = version_of(sys.executable)
        unchecked, product = self.scratch / "shiv.pyz", self.dist / "ha-report.pyz"
        site = self.site(sys.executable, "pyz", without=set())
        run(
            sys.executable, "-m", "shiv.cli", "--site-packages", site, "--entry-point", "ha_report.__main__:main",
            "--uncompressed", "--reproducible", "--output-file", unchecked,
        )  # fmt: skip
        product.write_text(PYZ_LAUNCHER.format(version=version))
        with ZipFile(unchecked) as source, ZipFile(product, "a") as archive:
            for member in source.infolist():
                content = source.read(member)
                if member.filename == "__main__.py":
                    content = VERSION_CHECK.format(version=version).encode() + content
                archive.writestr(member, content, ZIP_DEFLATED)
        product.chmod(0o755)
        return product

    def deb(self) -> Path:
        """Build the package for Debian and Ubuntu, of the release that this machine runs."""
        return system_package.build_deb(self.tree, self.package, self.dist)

    def rpm(self) -> Path:
        """Build the package for distributions with RPM, of the release that this machine runs."""
        return system_package.build_rpm(self.tree, self.package, self.dist)

    @cached_property
    def package(self) -> system_package.Package:
        """What the packages of both kinds say of themselves."""
        return system_package.Package(self.version, version_of(SYSTEM_PYTHON))

    @cached_property
    def tree(self) -> Path:
        """The files of a package, at their places below a folder."""
        site = self.site(SYSTEM_PYTHON, "system", without=system_package.FROM_DISTRIBUTION)
        return system_package.tree(site, self.scratch / "tree")


def remove_packages(site: Path, names: set[str]) -> None:
    """Remove installed packages."""
    for distribution in list(distributions(path=[str(site)])):
        if distribution.name.lower() in names:
            for file in distribution.files or ():
                Path(str(distribution.locate_file(file))).unlink(missing_ok=True)
    for folder in sorted(site.rglob("*"), reverse=True):
        if folder.is_dir() and not any(folder.iterdir()):
            folder.rmdir()


def version_of(python: str) -> str:
    """Return the version of an interpreter, such as 3.11."""
    ask = "import sys; print('%d.%d' % sys.version_info[:2])"
    return subprocess.run([python, "-c", ask], check=True, capture_output=True, text=True).stdout.strip()


def pip(python: str, *arguments: object) -> None:
    """Run pip for an interpreter, which needs none of its own."""
    run(sys.executable, "-m", "pip", "--python", python, "--quiet", "--disable-pip-version-check", *arguments)


def write_checksums(products: list[Path], dist: Path) -> Path:
    """Write the checksums of the products' files, as `sha256sum --check` reads them."""
    files = sorted(path for product in products for path in (product, *product.glob("*")) if path.is_file())
    lines = [f"{hashlib.sha256(file.read_bytes()).hexdigest()}  {file.relative_to(dist)}\n" for file in files]
    checksums = dist / "SHA256SUMS"
    checksums.write_text("".join(lines))
    return checksums


def main() -> None:
    """Build what the command line names."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("products", nargs="+", choices=["wheel", "portable", "web", "wheelhouse", "pyz", "deb", "rpm"])
    parser.add_argument("--checksums", action="store_true", help="also write SHA256SUMS")
    parser.add_argument("--into", type=Path, default=ROOT / "dist", metavar="FOLDER")
    arguments = parser.parse_args()
    arguments.into.mkdir(parents=True, exist_ok=True)
    with TemporaryDirectory(prefix="ha-report-build-") as scratch:
        builder = Builder(arguments.into.resolve(), Path(scratch))
        products = [getattr(builder, product)() for product in arguments.products]
    if arguments.checksums:
        products.append(write_checksums(products, builder.dist))
    print(*products, sep="\n")


if __name__ == "__main__":
    main()
