"""A plugin that decides which suites this machine can run.

A suite whose parts are missing is left out, and the last lines of a run say so.  With
--complete (`make test COMPLETE=1`, as CI runs it) leaving out one test is a failure,
unless all that it lacks is outside data.  One skipped test stands for all that need such data.
"""

import os
import subprocess
from collections import Counter
from pathlib import Path
from typing import NamedTuple

import pytest

from tests.support.paths import GECKODRIVER, OLD_BASH, SHARED, programs_missing

OCF_AGENT = Path("/usr/lib/ocf/resource.d/heartbeat/IPaddr2")
CLUSTER_PROGRAMS = "pacemakerd crm_mon cibadmin corosync crm sshd rsyslogd ip ifconfig unshare nsenter".split()
CLUSTER_PROGRAMS += ["systemctl", "dbus-daemon", "socat", "cron", "modprobe"]  # for the nodes with systemd
CLUSTER_PROGRAMS += ["nft", "arping", "ethtool"]  # for the faults of addresses


def cluster_missing():
    if os.geteuid():
        return "it needs root"
    if not OCF_AGENT.exists():
        return f"not found: {OCF_AGENT}"
    if subprocess.run(["unshare", "--net", "--mount", "--pid", "--fork", "true"], check=False).returncode:
        return "this machine gives root no namespaces"
    return programs_missing(*CLUSTER_PROGRAMS)


def cluster_commands_missing():
    return cluster_missing() or programs_missing("pcs", "crm_ticket", "stonith_admin", "fence_apc")


def profiles_missing():
    if not OLD_BASH.exists():
        return f"not found: {OLD_BASH}"
    return cluster_missing() or programs_missing("busybox", "bsdtar", "mawk", "original-awk", "locale-gen")


def browsers_missing():
    return programs_missing("chromium", "chromedriver", "firefox-esr", str(GECKODRIVER), "pdftotext")


def debian_missing():
    """The package is installed into a root file system of its own, over that of this machine."""
    if os.geteuid():
        return "it needs root"
    if subprocess.run(["unshare", "--mount", "true"], check=False).returncode:
        return "this machine gives root no namespaces"
    return programs_missing("apt-get", "dpkg-deb")


def postgresql_missing():
    """The servers run in namespaces of their own."""
    if os.geteuid():
        return "it needs root"
    if subprocess.run(["unshare", "--net", "--mount", "--pid", "--fork", "true"], check=False).returncode:
        return "this machine gives root no namespaces"
    return None if any(Path("/usr/lib/postgresql").glob("*/bin/initdb")) else "not found: /usr/lib/postgresql"


def firewall_missing():
    """The rules are loaded in a network namespace of their own."""
    if os.geteuid():
        return "it needs root"
    if subprocess.run(["unshare", "--net", "true"], check=False).returncode:
        return "this machine gives root no namespaces"
    return programs_missing("ip", "nsenter", "nft", "iptables", "iptables-legacy")


class Suite(NamedTuple):
    """Tests that need more than Python."""

    marker: str
    what: str
    missing: object  # a function: what is not there, or None
    remedy: str


PACKAGES = "make system-packages (Debian and Ubuntu, as root)"
NOT_INCLUDED = "not part of the project: HA_REPORT_TEST_DATA names the directory"
SUITES = (
    Suite("cluster", "a real cluster on this machine", cluster_missing, PACKAGES),
    Suite("commands", "the cluster's own commands, on a scratch configuration", cluster_commands_missing, PACKAGES),
    Suite("postgresql", "the scripts of recipes with real servers", postgresql_missing, PACKAGES),
    Suite("firewall", "real firewalls", firewall_missing, PACKAGES),
    Suite("browser", "the pages in real browsers", browsers_missing, PACKAGES),
    Suite("shellcheck", "the checks of shell files", lambda: programs_missing("shellcheck"), PACKAGES),
    Suite("shfmt", "the check of syntax for old shells", lambda: programs_missing("shfmt"), PACKAGES),
    Suite("profiles", "nodes with the programs of other vendors", profiles_missing, PACKAGES),
    Suite("promtool", "the check of metrics", lambda: programs_missing("promtool"), PACKAGES),
    Suite("debian", "the package for Debian", debian_missing, "Debian or Ubuntu, as root"),
)
OUTSIDE_FOLDERS = ("corpus", "field", "lab", "scheduler")
SUITE_OF_FIXTURE = {
    "corpus": "corpus",
    "field": "field",
    "lab_captures": "lab",
    "lab_eras": "lab",
    "scheduler_cases": "scheduler",
}
LEFT_OUT = pytest.StashKey[Counter]()  # reason -> number of tests


def pytest_addoption(parser):
    parser.addoption(
        "--complete", action="store_true", help="a test that is left out is a failure, but for outside data"
    )


def pytest_configure(config):
    config.addinivalue_line("markers", "shellcheck: runs shellcheck")
    config.addinivalue_line("markers", "outside_data: is skipped in place of all tests whose outside data is absent")
    config.addinivalue_line("markers", "shfmt: runs shfmt")
    config.addinivalue_line("markers", "profiles: collects a node with another vendor's programs; needs root")
    config.addinivalue_line("markers", "firewall: loads rules with nft and iptables; needs root")
    config.addinivalue_line("markers", "promtool: runs promtool")
    config.stash[LEFT_OUT] = Counter()


def needs_of(item):
    """Return the markers of a test, with those that its fixtures imply."""
    implied = {SUITE_OF_FIXTURE[name] for name in item.fixturenames if name in SUITE_OF_FIXTURE}
    return implied | {mark.name for mark in item.iter_markers()}


def deselect_without_outside_data(config, items):
    absent = [name for name in OUTSIDE_FOLDERS if not (SHARED / name).is_dir()]
    if not absent:
        return
    reason = f"all tests of outside data, which is {NOT_INCLUDED} (not found in {SHARED}: {', '.join(absent)})"
    kept, deselected = [], []
    for item in items:
        needed = needs_of(item)
        if "outside_data" in needed:
            item.add_marker(pytest.mark.skip(reason=reason))
        if needed.isdisjoint(absent):
            kept.append(item)
        else:
            deselected.append(item)
    items[:] = kept
    config.hook.pytest_deselected(items=deselected)


def pytest_collection_modifyitems(config, items):
    """Leave out what this machine cannot run."""
    deselect_without_outside_data(config, items)
    reasons = {suite.marker: reason for suite in SUITES if (reason := suite.missing())}
    remedies = {suite.marker: f"{suite.what}; {suite.remedy}" for suite in SUITES}
    for item in items:
        needed = needs_of(item)
        for marker in sorted(needed & reasons.keys()):
            item.add_marker(pytest.mark.skip(reason=f"{remedies[marker]} ({reasons[marker]})"), append=False)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_makereport(item):
    report = yield
    note_if_left_out(item.config, report)
    return report


@pytest.hookimpl(wrapper=True)
def pytest_make_collect_report(collector):
    """A module can leave itself out as a whole."""
    report = yield
    note_if_left_out(collector.config, report)
    return report


def note_if_left_out(config, report):
    if report.skipped and not hasattr(report, "wasxfail"):
        config.stash[LEFT_OUT][report.longrepr[2].removeprefix("Skipped: ")] += 1


def not_allowed(config):
    """Return the reasons for leaving out tests that fail this run."""
    complete = config.getoption("complete")
    return [reason for reason in config.stash[LEFT_OUT] if complete and NOT_INCLUDED not in reason]


def pytest_sessionfinish(session):
    if hasattr(session.config, "workeroutput"):
        session.config.workeroutput["left out"] = dict(session.config.stash[LEFT_OUT])
    if not_allowed(session.config) and session.exitstatus == 0:
        session.exitstatus = pytest.ExitCode.TESTS_FAILED


@pytest.hookimpl(optionalhook=True)
def pytest_testnodedown(node):
    """Take over what a process that shared the work (pytest-xdist) left out."""
    node.config.stash[LEFT_OUT].update(getattr(node, "workeroutput", {}).get("left out", {}))


@pytest.hookimpl(trylast=True)
def pytest_unconfigure(config):
    """Say last of all what was left out."""
    left_out = config.stash.get(LEFT_OUT, None)
    terminal = config.pluginmanager.getplugin("terminalreporter")
    if not terminal or not left_out:
        return
    terminal.write_line("Left out:", yellow=True)
    for reason, count in left_out.items():
        verdict = "; --complete does not allow this" if reason in not_allowed(config) else ""
        terminal.write_line(f"  {count} test{'s' * (count > 1)}: {reason}{verdict}")
