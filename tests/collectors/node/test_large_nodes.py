"""The collector on nodes with network mounts and many processes."""

import os
import signal
import subprocess

import pytest

from tests.collectors.collecting import ALL_SHELLS
from tests.collectors.node.fake_node import with_config

pytestmark = pytest.mark.bulk


def with_share(node, code, **options):
    return node.sh(f"note_mounts() {{ remote_folders=' {node.root}/share'; }}; note_mounts; {code}", **options)


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_links_are_followed_as_far_as_a_network_mount(node, shell):
    node.write("sap/shared", "")
    for name, target in {"absolute": node.root / "share/a", "up": "../share", "chain": "up/b", "loop": "loop"}.items():
        (node.root / "sap" / name).symlink_to(target)
    code = f'for name in absolute up chain loop shared; do ! is_remote {node.root}/sap/$name/x || echo "$remote_path"; done'
    assert with_share(node, code, shell=shell).split() == ["/share/a/x", "/share/x", "/share/b/x"]


def test_no_need_is_read_from_a_network_mount_behind_a_link(node):
    node.write("etc/ledger/own.conf", "port = 81\n")
    (node.root / "etc/ledger/linked.conf").symlink_to(node.write("share/a.conf", "port = 82\n"))
    (node.root / "etc/ledger/conf").symlink_to(node.root / "share")
    node.configure(profile=node.root / "etc/ledger/conf/a.conf")
    said = with_share(node, "needs")
    assert "remote\tr\t/share/a.conf" in said
    assert "port\tr\t81 " in said
    assert "port\tr\t82 " not in said


def test_the_threads_of_all_processes_are_counted(node):
    name = f"crowd{os.getpid()}"
    node.write("work/cib.xml", f'<primitive id="{name}" class="ocf" provider="acme" type="ledger"/>\n')
    command = ["sh", "-c", "for _ in $(seq 119); do sleep 600 & done; echo; wait"]
    environment = os.environ | {"OCF_RESOURCE_INSTANCE": name}
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, start_new_session=True) as service:
        try:
            service.stdout.readline()
            said = node.sh("needs")
        finally:
            os.killpg(service.pid, signal.SIGKILL)
    assert f"threads\t{name}\t120\nprocesses\t{name}\t120\n" in said
    assert said.count("\nprocess\t") == 100


def test_configurations_whose_reading_hung_are_not_read_again(node):
    with_config(node, "on the mount")
    node.write("work/configurations.2", "==> /etc/local.conf\n")
    assert node.sh("make_box needs; end_phase needs; service_configurations") == "==> /etc/local.conf\n"
