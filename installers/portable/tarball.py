"""Builds the portable tarball: ha-report with conda-forge's Python, pandas and the extra `fast`.

The deb and the rpm hold the same folder.
"""

import json
import platform
import shutil
import sys
import tarfile
from pathlib import Path

from installers.programs import install_locked, remove, require, run

HERE = Path(__file__).parent
PYTHON = "3.15"
STANDARD_LIBRARY = f"lib/python{PYTHON}"
# Python finds them by its RPATH, as do the modules that it loads.  pandas cannot do without libstdc++.
LIBRARIES = """
libbz2.so.1.0 libexpat.so.1 libffi.so.8 libgcc_s.so.1 liblzma.so.5 libmpdec.so.4 libstdc++.so.6 libz.so.1 libzstd.so.1
""".split()
UNUSED_PACKAGES = "config-* curses dbm ensurepip idlelib pydoc_data sqlite3 test tkinter turtle* venv".split()
# Their libraries are left out.  Only ssh makes connections, and hashlib has its own code for use without OpenSSL.
UNUSED_EXTENSIONS = "_curses _hashlib _sqlite3 _ssl _tkinter _uuid readline *test xx _xx".split()
FOR_DEVELOPERS = ("**/tests", "**/*.pyi", "**/*.pyx", "**/*.pxd", "**/*.[ach]", "numpy/f2py")
LOAD_COMMANDS = """
import pandas, ha_report.commands.main as commands
for name in commands.COMMANDS:
    commands.main.get_command(None, name)
"""


def build_folder(wheel: Path, scratch: Path) -> Path:
    """Build the folder that runs from anywhere, below `scratch`."""
    if (sys.platform, platform.machine()) != ("linux", "x86_64"):
        sys.exit("The tarball, the deb and the rpm are for x86-64 Linux, and have to be built there.")
    require("micromamba", "It is one file: see https://mamba.readthedocs.io, under Micromamba Installation.")
    require("strip", "Install the package binutils.")
    conda, tree = scratch / "conda", scratch / "ha-report"
    _fetch_python(conda, tree / "licenses")
    _copy_python(conda, tree)
    _add_program(wheel, tree)
    _strip(tree)
    _compile(tree)
    return tree


def build_tarball(tree: Path, version: str, dist: Path) -> Path:
    """Pack the result of `build_folder` into `dist`."""
    product = dist / f"ha-report-{version}-linux-x86_64.tar.xz"
    with tarfile.open(product, "w:xz", preset=3) as tar:  # preset 1 gives more than 45 MB, and higher ones are slow
        tar.add(tree, tree.name, filter=_owned_by_root)
    return product


def _fetch_python(conda: Path, licences: Path) -> None:
    """Install the pinned packages into `conda`, check their hashes, and copy their licences."""
    lines = (HERE / "conda-packages.txt").read_text().splitlines()
    hashes = dict(line.split() for line in lines if not line.startswith("#"))
    # The prefix is written into Python, which looks for time zones there: it must not be a temporary folder.
    run(
        "micromamba", "create", "--yes", "--prefix", conda, "--relocate-prefix", "/usr", "--no-deps",
        "--override-channels", "--channel", "conda-forge", *hashes,
    )  # fmt: skip
    for package, expected in hashes.items():
        record = json.loads((conda / "conda-meta" / f"{package.replace('=', '-')}.json").read_text())
        if record["sha256"] != expected:
            sys.exit(f"{package} has the SHA-256 {record['sha256']}, but conda-packages.txt says {expected}.")
        unpacked = Path(record["extracted_package_dir"])
        for folder in unpacked.glob("*/licenses"):
            shutil.copytree(folder, licences / f"{record['name']}-{record['version']}", dirs_exist_ok=True)


def _copy_python(conda: Path, tree: Path) -> None:
    standard = tree / STANDARD_LIBRARY
    shutil.copytree(conda / STANDARD_LIBRARY, standard, ignore=shutil.ignore_patterns("__pycache__"))
    remove(standard, "site-packages/*", *UNUSED_PACKAGES, *(f"lib-dynload/{name}*" for name in UNUSED_EXTENSIONS))
    (tree / "bin").mkdir()
    shutil.copy(conda / f"bin/python{PYTHON}", tree / "bin/python")
    for library in LIBRARIES:
        shutil.copy(conda / "lib" / library, tree / "lib")


def _add_program(wheel: Path, tree: Path) -> None:
    site = tree / "lib/ha-report"  # from site-packages, `fleet` would advise adding its packages with pip
    install_locked(f"{wheel}[fast]", PYTHON, site)
    (tree / STANDARD_LIBRARY / "site-packages/ha-report.pth").write_text("../../ha-report\n")
    for package in site.glob("*.dist-info"):
        licences = tree / "licenses" / package.stem
        licences.mkdir()
        for path in [*package.glob("licenses/*"), *package.glob("LICENSE*")]:
            shutil.move(path, licences)
        if not any(licences.iterdir()):  # the wheel states its licence only here
            shutil.copy(package / "METADATA", licences)
    remove(site, *FOR_DEVELOPERS)
    for name in ("ha-report", "README.txt"):
        shutil.copy(HERE / name, tree)


def _strip(tree: Path) -> None:
    """Remove debugging symbols, except from numpy: strip can damage files that auditwheel has rewritten."""
    libraries = [path for path in tree.glob("lib/**/*.so*") if "numpy" not in str(path.relative_to(tree))]
    run("strip", "--strip-unneeded", tree / "bin/python", *libraries)


def _compile(tree: Path) -> None:
    """Compile our modules and those that they load, since the user may not be allowed to write to the folder."""
    ours = [tree / "lib/ha-report" / package for package in ("ha_report", "collectors", "parsers", "reports")]
    run(tree / "bin/python", "-I", "-m", "compileall", "-q", *ours)
    run(tree / "bin/python", "-I", "-c", LOAD_COMMANDS)


def _owned_by_root(member: tarfile.TarInfo) -> tarfile.TarInfo:
    member.uid = member.gid = 0
    member.uname = member.gname = "root"
    member.mode = 0o755 if member.mode & 0o100 else 0o644
    member.mtime = int(member.mtime)  # a fraction would take another header for each file
    return member
