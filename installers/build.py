"""Builds what installs ha-report without a package registry.

    python -m installers.build wheel portable web wheelhouse pyz deb rpm [--checksums] [--into dist]

What several of them need is made once.
"""

import argparse
import hashlib
import shutil
import sys
from functools import cached_property
from importlib.metadata import distributions
from pathlib import Path
from tempfile import TemporaryDirectory
from zipfile import ZIP_DEFLATED, ZipFile

from installers import system_package
from installers.portable.tarball import build_folder, build_tarball
from installers.programs import ROOT, locked_versions, require_locked, run
from installers.web.page import build_page

# No command needs them, only `ha_report.load`; they are four fifths of the size.
FOR_NOTEBOOKS = {"numpy", "pandas"}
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

    @cached_property
    def portable_folder(self) -> Path:
        """The program with its own Python, as the tarball, the deb and the rpm hold it."""
        return build_folder(self.built_wheel, self.scratch / "portable")

    def portable(self) -> Path:
        """Build the tarball that has its own Python."""
        return build_tarball(self.portable_folder, self.version, self.dist)

    def web(self) -> Path:
        """Build the page that runs the program in a browser."""
        return build_page(self.built_wheel, self.version, self.scratch / "web", self.dist)

    @cached_property
    def wheels(self) -> Path:
        """A folder with all wheels that this interpreter needs, as the lock pins them."""
        folder, constraints = self.scratch / "wheels", self.scratch / "constraints.txt"
        constraints.write_text(locked_versions())
        pinned = ("--only-binary", ":all:", "--constraint", constraints)
        pip("download", *pinned, "--dest", folder, f"{self.built_wheel}[fast]")
        for wheel in folder.iterdir():
            if wheel.name != self.built_wheel.name:
                require_locked(wheel)
        return folder

    def wheelhouse(self) -> Path:
        """Build the folder from which pip installs without a registry."""
        return Path(shutil.copytree(self.wheels, self.dist / "wheelhouse", dirs_exist_ok=True))

    def pyz(self) -> Path:
        """Build the single file, which needs the version of Python that builds it."""
        version = f"{sys.version_info.major}.{sys.version_info.minor}"
        unchecked, product = self.scratch / "shiv.pyz", self.dist / "ha-report.pyz"
        site = self.scratch / "pyz"
        offline = ("--no-index", "--find-links", self.wheels)
        pip("install", "--no-compile", *offline, "--target", site, f"{self.built_wheel}[fast]")
        remove_packages(site, FOR_NOTEBOOKS)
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
        """Build the package for Debian and Ubuntu."""
        return system_package.build_deb(self.tree, self.version, self.dist)

    def rpm(self) -> Path:
        """Build the package for distributions with RPM."""
        return system_package.build_rpm(self.tree, self.version, self.dist)

    @cached_property
    def tree(self) -> Path:
        """The files of a package, at their places below a folder."""
        return system_package.tree(self.portable_folder, self.scratch / "tree")


def remove_packages(site: Path, names: set[str]) -> None:
    """Remove installed packages."""
    for distribution in list(distributions(path=[str(site)])):
        if distribution.name.lower() in names:
            for file in distribution.files or ():
                Path(str(distribution.locate_file(file))).unlink(missing_ok=True)
    for folder in sorted(site.rglob("*"), reverse=True):
        if folder.is_dir() and not any(folder.iterdir()):
            folder.rmdir()


def pip(*arguments: object) -> None:
    """Run pip quietly."""
    run(sys.executable, "-m", "pip", "--quiet", "--disable-pip-version-check", *arguments)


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
