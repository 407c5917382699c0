"""Runs the programs that builds need."""

import hashlib
import shutil
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[1]
LOCK = ROOT / "requirements-dev.txt"


def run(*command: object) -> None:
    """Run a command; what it prints is shown only if it fails."""
    done = subprocess.run(
        list(map(str, command)), check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True
    )
    if done.returncode:
        sys.exit(f"{done.stdout}\n{command[0]} ended with exit status {done.returncode}.")


def require(program: str, remedy: str) -> None:
    """End the build if a program is missing, and say how to get it."""
    if shutil.which(program) is None:
        sys.exit(f"This build needs {program}, which is not on PATH. {remedy}")


def install_locked(requirement: str, python_version: str, site: Path) -> None:
    """Install into the folder `site` for Linux with glibc 2.28, in the versions of requirements-dev.txt."""
    ask = [sys.executable, "-m", "pip", "config", "get", "global.index-url"]  # uv reads none of pip's settings
    registry = subprocess.run(ask, check=False, capture_output=True, text=True).stdout.strip()
    options = ["--default-index", registry] if registry else []
    run(
        sys.executable, "-m", "uv", "pip", "install", *options, "--target", site, "--python", sys.executable,
        "--python-version", python_version, "--python-platform", "x86_64-manylinux_2_28", "--only-binary", ":all:",
        "--link-mode", "copy", "--constraint", LOCK, requirement,
    )  # fmt: skip
    remove(site, "bin", ".lock", "*.dist-info/direct_url.json", "*.dist-info/uv_*.json")


def locked_versions() -> str:
    """Return the lock as constraints for pip, without the hashes: with any, pip demands one for our own wheel, too."""
    lines = LOCK.read_text().splitlines()
    return "\n".join(line.removesuffix(" \\") for line in lines if "--hash=" not in line)


def require_locked(wheel: Path) -> None:
    """End the build unless the lock has the hash of a wheel."""
    if hashlib.sha256(wheel.read_bytes()).hexdigest() not in LOCK.read_text():
        sys.exit(f"{LOCK.name} does not have the SHA-256 of {wheel.name}.")


def remove(folder: Path, *patterns: str) -> None:
    """Remove the files and folders that match any of the patterns."""
    for pattern in patterns:
        for path in sorted(folder.glob(pattern), reverse=True):
            if path.is_dir():
                shutil.rmtree(path)
            else:
                path.unlink()
