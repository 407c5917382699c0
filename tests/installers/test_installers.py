"""Each way to install ha-report gives a program that works in an environment without anything else."""

import os
import re
import shutil
import subprocess
import sys
from importlib.metadata import distributions
from pathlib import Path

import pytest

from tests.installers.morning_demo import MORNING_DEMO, check_morning
from tests.support.paths import ROOT

pytestmark = [pytest.mark.installers, pytest.mark.long]

PYTHON = Path(sys.base_exec_prefix, "bin")  # without the packages of this environment
# Registries and certificates that the user has set count in a clean environment, too.
FOR_PIP = {name: value for name, value in os.environ.items() if name.startswith("PIP_") or name.endswith("_CERT_FILE")}
NOT_COMPILED = {"PIP_COMPILE": "no"}  # pandas, which no report needs, would take half a minute


def run(*command, cwd=None, environment=None):
    done = subprocess.run(
        list(map(str, command)), check=False, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
        cwd=cwd, env=environment,
    )  # fmt: skip
    assert done.returncode == 0, done.stdout
    return done.stdout


@pytest.fixture(scope="module")
def repository(sources):
    """The sources as a repository that has all of them committed."""
    identity = ("-c", "user.name=A", "-c", "user.email=a@example.org")
    run("git", "init", cwd=sources)
    run("git", "add", ".", cwd=sources)
    run("git", *identity, "commit", "--allow-empty", "--message", "Sources", cwd=sources)
    return sources


@pytest.fixture(scope="module")
def products(repository, tmp_path_factory):
    """A folder with what the makefile builds; all of it shares one build."""
    folder = tmp_path_factory.mktemp("products")
    wanted = ["wheelhouse", "pyz", "deb", *(["rpm"] if shutil.which("rpmbuild") else [])]
    run(sys.executable, "-m", "installers.build", "--into", folder, *wanted, cwd=repository,
        environment=os.environ | {"DPKG_DEB_COMPRESSOR_TYPE": "gzip", "DPKG_DEB_COMPRESSOR_LEVEL": "1"})  # fmt: skip
    return folder


@pytest.fixture
def clean(tmp_path):
    """An environment that has Python, and a home of its own."""
    return {"HOME": str(tmp_path), "PATH": f"{PYTHON}:/usr/bin:/bin", "LANG": "C.UTF-8"}


def check_program(program, folder, environment):
    """Let the program report on a sample, and on the same files given by the user."""
    run(*program, *MORNING_DEMO, cwd=folder, environment=environment)
    check_morning(folder / "ha-report-demo")
    run(*program, "analyze", ROOT / "ha_report/demo/morning", "-o", "given", cwd=folder, environment=environment)
    sample, given = ((folder / name / "events.csv").read_text() for name in ("ha-report-demo", "given"))
    assert sample == given
    assert "shop" in sample
    assert "shop" in run(*program, "list", "sample:morning", cwd=folder, environment=environment)
    assert "lsblk" in run(*program, "rules", "filesystem-no-device", cwd=folder, environment=environment)
    assert "near_misses" in run(*program, "rules", "--schema", cwd=folder, environment=environment)
    assert ".post" in run(*program, "--version", cwd=folder, environment=environment)


def test_the_single_file_runs_by_itself(products, clean, tmp_path):
    check_program([products / "ha-report.pyz"], tmp_path, clean)


def test_the_single_file_says_which_python_it_needs(products, clean):
    """Another version of Python is made of this one, as few machines have two."""
    other = "import runpy, sys; sys.argv = [{0!r}]; sys.version_info = (3, 99, 0); runpy.run_path({0!r}, run_name='__main__')"
    program = str(products / "ha-report.pyz")
    done = subprocess.run(
        [PYTHON / "python3", "-c", other.format(program)], check=False, capture_output=True, text=True, env=clean
    )
    assert done.returncode == 1
    assert f"needs Python {sys.version_info[0]}.{sys.version_info[1]}, and this is 3.99" in done.stderr
    assert "portable tarball" in done.stderr


def test_the_single_file_starts_with_python3_where_no_command_names_the_version(products, clean, tmp_path):
    (tmp_path / "python3").symlink_to(PYTHON / "python3")
    assert "ha-report" in run(products / "ha-report.pyz", "--version", environment=clean | {"PATH": str(tmp_path)})


def test_the_wheel_installs_from_the_wheelhouse_without_a_registry(products, clean, tmp_path):
    run(PYTHON / "python3", "-m", "venv", tmp_path / "venv", environment=clean)
    offline = ("--no-index", "--find-links", products / "wheelhouse")
    run(tmp_path / "venv/bin/pip", "install", "--no-compile", *offline, "ha-report[fast]", environment=clean)
    check_program([tmp_path / "venv/bin/ha-report"], tmp_path, clean)


def test_pipx_installs_from_a_git_url_and_runs_the_morning_demo(repository, clean, tmp_path):
    places = {"PIPX_HOME": str(tmp_path / "pipx"), "PIPX_BIN_DIR": str(tmp_path / "bin")}
    address = f"git+{repository.as_uri()}"
    run(sys.executable, "-m", "pipx", "install", "--python", PYTHON / "python3", address,
        environment=clean | FOR_PIP | places | NOT_COMPILED)  # fmt: skip
    check_program([tmp_path / "bin/ha-report"], tmp_path, clean)
    fleet = [tmp_path / "bin/ha-report", "fleet", "index", tmp_path / "given", "--into", tmp_path / "index"]
    refused = subprocess.run(fleet, check=False, capture_output=True, text=True, env=clean)
    assert "pipx inject ha-report 'dask" in refused.stderr


# A root file system over that of this machine: what is installed there is gone at the end.
IN_A_SYSTEM_OF_ITS_OWN = """
set -e
mount -t tmpfs tmpfs "$1"
mkdir "$1/upper" "$1/work" "$1/root"
mount -t overlay overlay -o "lowerdir=/,upperdir=$1/upper,workdir=$1/work" "$1/root"
mount --bind /proc "$1/root/proc"
mount --bind /dev "$1/root/dev"
mount -t tmpfs tmpfs "$1/root/tmp"
cp -r "$2" "$3" "$1/root/tmp/"
exec chroot "$1/root" sh -euxc "$4"
"""
INSTALL_USE_REMOVE = """
cd /tmp
export DEBIAN_FRONTEND=noninteractive
apt-get install --quiet --yes --no-install-recommends ./*.deb
clean() { env -i HOME=/tmp PATH=/usr/bin:/bin LANG=C.UTF-8 "$@"; }
[ -n "$(find /usr/lib/ha-report -name 'main.*.pyc')" ]
clean ha-report --version
clean ha-report demo
clean ha-report analyze nic -o given
cmp ha-report-demo/events.csv given/events.csv
grep -q r_ip given/events.csv
clean ha-report rules filesystem-no-device | grep -q lsblk
! clean ha-report fleet index nic --into index 2>refused
grep -q 'install ha-report with pipx' refused
zcat /usr/share/man/man1/ha-report-collect.1.gz | grep -q 'ask..password'
clean bash -c '. /usr/share/bash-completion/completions/ha-report
COMP_WORDS=(ha-report ana) COMP_CWORD=1; _ha_report_completion ha-report; [ "${COMPREPLY[*]}" = analyze ]'
[ -z "$(dpkg --verify ha-report | grep -e /usr/lib/ -e /usr/bin/)" ]
apt-get purge --quiet --yes ha-report
[ ! -e /usr/lib/ha-report ]
[ ! -L /usr/bin/ha-report ]
"""


@pytest.mark.debian
def test_the_debian_package_installs_runs_and_uninstalls(products, tmp_path):
    [package] = products.glob("*.deb")
    arguments = (tmp_path, package, ROOT / "ha_report/demo/nic", INSTALL_USE_REMOVE)
    run("unshare", "--mount", "--propagation", "private", "sh", "-c", IN_A_SYSTEM_OF_ITS_OWN, "sh", *arguments)


@pytest.mark.skipif(not shutil.which("lintian"), reason="lintian checks the package for Debian")
def test_lintian_finds_no_error_in_the_debian_package(products):
    [package] = products.glob("*.deb")
    run("lintian", "--fail-on", "error", package)


def test_the_debian_package_needs_only_glibc_and_has_the_licences_of_what_it_includes(products, tmp_path):
    [package] = products.glob("*.deb")
    assert run("dpkg-deb", "--field", package, "Depends") == "libc6 (>= 2.28)\n"
    run("dpkg-deb", "--extract", package, tmp_path)
    assert "/usr/lib/ha-report/licenses/" in (tmp_path / "usr/share/doc/ha-report/copyright").read_text()
    licensed = {path.parent.name.split("-")[0] for path in tmp_path.glob("usr/lib/ha-report/licenses/*/*")}
    assert licensed >= {"ha_report", "python", "pandas", "click", "zstd"}


def test_the_libraries_in_the_debian_package_have_the_versions_of_the_lock(products, tmp_path):
    [package] = products.glob("*.deb")
    run("dpkg-deb", "--extract", package, tmp_path)
    included = distributions(path=[str(tmp_path / "usr/lib/ha-report/lib/ha-report")])
    pins = {
        f"{re.sub('[._]', '-', each.name).lower()}=={each.version}" for each in included if each.name != "ha-report"
    }
    assert pins
    assert pins <= set((ROOT / "requirements-dev.txt").read_text().split())


@pytest.mark.skipif(not shutil.which("rpmbuild"), reason="rpmbuild builds the package for RPM")
def test_the_package_for_rpm_has_the_same_files(products, tmp_path):
    """It is installed on distributions with RPM, of which this is none."""
    [deb], [rpm] = products.glob("*.deb"), products.glob("*.rpm")
    run("dpkg-deb", "--extract", deb, tmp_path)
    shutil.rmtree(tmp_path / "usr/share/doc")  # what Debian's policy asks for
    files = {f"/{path.relative_to(tmp_path)}" for path in tmp_path.rglob("*") if path.is_file() and path.suffix}
    assert files <= set(run("rpm", "--query", "--list", "--package", rpm).splitlines())
    required = run("rpm", "--query", "--requires", "--package", rpm).splitlines()
    assert {name for name in required if not name.startswith("rpmlib(")} == {"/bin/sh", "glibc >= 2.28"}


@pytest.mark.skipif(not shutil.which("groff"), reason="groff checks the manual pages")
def test_the_formatter_has_no_complaint_about_a_manual_page(products, tmp_path):
    [package] = products.glob("*.deb")
    run("dpkg-deb", "--extract", package, tmp_path)
    pages = sorted((tmp_path / "usr/share/man/man1").glob("*.gz"))
    assert len(pages) > 8
    for page in pages:
        run("gunzip", page)
        text = run("groff", "-man", "-Tutf8", "-ww", page.with_suffix(""))
        assert "warning" not in " ".join(text.split()).replace("1 warning, 2 critical", ""), page  # of --format nagios
