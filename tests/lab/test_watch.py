"""The cluster collects a bundle by itself when a resource fails, once, and nothing of that is left when it is switched off."""

import os
import time

import pytest

from ha_report.errors import PARTIAL

pytestmark = pytest.mark.cluster
NODES = ("node01", "node02")
HOME = "/var/lib/ha-report"
VOLATILE = ("/opt/ha-report", "/var/log", "/var/lib/pacemaker", "/usr/lib/python3")
RESOURCE = ("primitive", "r_watched", "ocf:pacemaker:Dummy", "op", "monitor", "interval=2s", "timeout=10s")
# The agent's state file is gone, as if the service had died.
KILL = "rm -f /run/*r_watched* /run/resource-agents/*r_watched*"
PLANT_LINK = """umask 077; echo 'kept from others' >/run/private
runuser -u hacluster -- ln -s /run/private /var/log/pacemaker/x.log"""


@pytest.fixture
def watching(pair):
    """The lab, switched on, with a resource on node01; the files of the nodes as they were before."""
    pair.clear()
    for node in NODES:
        pair.install_on(node)
    pair("crm", "configure", *RESOURCE)
    pair("crm", "configure", "location", "l_watched", "r_watched", "100:", "node01")
    pair("wait", 40)
    before = {node: names_of(pair, node) for node in NODES}
    done = pair.run_on("node01", "watch", "on")
    assert done.returncode == 0, done.stderr
    yield pair, before
    pair.run_on("node01", "watch", "off", "--delete-saved")
    pair("reset")


def names_of(lab, node):
    """Return the files that a node has added or removed, except logs and what the cluster and Python write all the time."""
    in_memory = "find /dev /root /tmp -path /dev/shm -prune -o -print"
    names = set(lab("exec", node, *in_memory.split(), check=False).splitlines())  # a file may go meanwhile
    for path, place in lab.written_on(node).items():
        is_removed = place.is_char_device()  # as overlayfs marks it
        if (is_removed or not os.path.lexists(path)) and not path.startswith(VOLATILE):
            names.add(path)
    assert {"/etc/halab.node", "/root/.ssh"} <= names
    return names


def bundles(lab, node):
    return lab("exec", node, "ha-report", "watch", "list").splitlines()


def is_collecting(lab, node):
    return lab("exec", node, "pgrep", "-f", "watch gather", check=False) != ""


def wait_for_bundle(lab, node, within_s=600):
    deadline = time.monotonic() + within_s
    while is_collecting(lab, node) or not (found := bundles(lab, node))[0].startswith(HOME):
        assert time.monotonic() < deadline, lab("exec", node, "tail", "-n", "30", "/var/log/syslog")
        time.sleep(1)
    return found


def test_a_failure_gives_one_bundle_and_off_leaves_nothing(watching):
    lab, before = watching
    assert bundles(lab, "node01") == ["This node has no bundles yet. Other nodes may: run this on each of them."]
    lab("exec", "node01", "sh", "-c", PLANT_LINK)
    for _ in range(3):
        lab("exec", "node01", "sh", "-c", KILL)
        time.sleep(5)
    [bundle] = wait_for_bundle(lab, "node01")
    assert "r_watched" in lab("exec", "node01", "cat", f"{bundle}/index.html")
    assert f"the report is in {bundle}/index.html" in lab("exec", "node01", "cat", "/var/log/syslog")
    assert lab("exec", "node01", "grep", "-rl", "kept from others", bundle, check=False) == ""
    assert "/var/log/pacemaker/x.log" in lab("exec", "node01", "cat", f"{bundle}/manifest.json")
    lab("exec", "node01", "rm", "/var/log/pacemaker/x.log", "/run/private")
    assert not bundles(lab, "node02")[0].startswith(HOME)
    lab("exec", "node01", "sh", "-c", KILL)
    time.sleep(5)
    assert not is_collecting(lab, "node01")
    assert bundles(lab, "node01") == [bundle]

    assert f"stay in {HOME} on node01." in lab.run_on("node02", "watch", "off").stdout
    assert bundles(lab, "node01") == [bundle]
    done = lab.run_on("node02", "watch", "off", "--delete-saved")
    assert done.returncode == 0, done.stderr
    assert "alert" not in lab("exec", "node01", "cibadmin", "--query", "--scope", "configuration")
    assert {node: names_of(lab, node) ^ before[node] for node in NODES} == {"node01": set(), "node02": set()}


def test_it_is_not_switched_on_where_a_node_lacks_the_program(pair):
    pair.install_on("node01")
    pair("exec", "node02", "sh", "-c", "rm -f /usr/bin/ha-report")
    pair.installed.discard("node02")
    done = pair.run_on("node01", "watch", "on")
    assert done.returncode == 1
    assert "node02: ha-report is not installed" in done.stderr
    assert "alert" not in pair("exec", "node01", "cibadmin", "--query", "--scope", "configuration")
    assert pair.run_on("node01", "watch", "off").returncode == 0


@pytest.mark.sweeps
def test_sudo_is_tried_and_requiretty_is_named_only_where_it_is_set(pair):
    """sudo-rs does not know that setting."""
    ours, other = "/etc/sudoers.d/ha-report", "/etc/sudoers.d/other"
    for node in NODES:
        pair.install_on(node)
    try:
        pair("exec", "node02", "sh", "-c", f"echo 'Defaults requiretty' >{other}")
        assert pair.run_on("node01", "watch", "on").returncode == 0
        assert ["requiretty" in pair("exec", node, "cat", ours) for node in NODES] == [False, True]
        pair("exec", "node02", "sh", "-c", f"echo 'hacluster ALL=(root) PASSWD: ALL' >{other}")
        done = pair.run_on("node01", "watch", "on")
        assert done.returncode == 1
        assert "node02: sudo does not let hacluster start the collection" in done.stderr
    finally:
        pair("exec", "node02", "rm", other)
        pair.run_on("node01", "watch", "off")


@pytest.mark.sweeps
def test_a_shutdown_is_no_failure(pair, request):
    lab = pair
    for node in NODES:
        lab.install_on(node)
    assert lab.run_on("node01", "watch", "on").returncode == 0
    request.addfinalizer(lambda: lab.run_on("node01", "watch", "off"))
    stopped = lab("exec", "node01", "crmadmin", "--dc_lookup").split()[-1]  # nobody is DC when the others hear of it
    [other] = set(NODES) - {stopped}
    lab("cluster", stopped, "stop")
    deadline = time.monotonic() + 120
    while f"Node {stopped} state is now lost" not in lab("exec", other, "tail", "-n", "300", "/var/log/syslog"):
        assert time.monotonic() < deadline
        time.sleep(1)
    time.sleep(2)
    while lab("exec", other, "pgrep", "-f", f"{HOME}/alert", check=False):
        assert time.monotonic() < deadline
        time.sleep(1)
    files = [lab("exec", node, "ls", HOME).split() for node in NODES]
    lab("cluster", stopped, "start")
    lab("wait", 60)
    assert files == [["alert", "bundles", "gather"]] * 2


def test_without_systemd_the_command_of_the_recorder_is_named(pair):
    pair.install_on("node02")
    done = pair.run_on("node01", "watch", "on", "--record")
    pair.run_on("node01", "watch", "off")
    assert done.returncode == PARTIAL
    assert "run this as root: /usr/bin/ha-report watch record" in done.stderr


def test_an_ordinary_user_is_refused(pair):
    done = pair.run_on("node01", "watch", "on", user="nobody")
    assert done.returncode == 1
    assert "This command needs root" in done.stderr
