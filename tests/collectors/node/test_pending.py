"""What a node prints about the waits of real processes."""

import fcntl
import os
import socket
import subprocess
import sys
from contextlib import ExitStack

import pytest

from tests.collectors.node.fake_node import Node

pytestmark = pytest.mark.bulk

PENDING = '<lrm_rsc_op id="r_last_0" operation_key="r_{0}_0" operation="{0}" op-status="-1"/>'


@pytest.fixture
def node(tmp_path):
    return Node(tmp_path)


def test_an_agent_that_waits_for_a_lock_is_shown_with_the_holder(node):
    node.configure(status=PENDING.format("start"))
    path = node.write("a b.lock", "")
    with path.open() as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        agent = subprocess.Popen(["flock", path, "true"], env=os.environ | {"OCF_RESOURCE_INSTANCE": "r:0"})
        text = node.run(
            f"""for _ in $(seq 600); do grep -q ' {agent.pid} ' /proc/locks && break; sleep 0.1; done
            running_agents() {{ echo {agent.pid}; }}; sleep() {{ :; }}; pending_waits"""
        )
    agent.wait()
    heading, waiter, _, holder = text.splitlines()
    assert heading == "==> waits r start"
    assert waiter.startswith(f"lock {agent.pid} flock ")
    assert holder.startswith(f"{os.getpid()} ")
    assert holder.endswith(f" {path}")


def test_only_a_connection_without_an_answer_is_shown(node):
    with ExitStack() as stack:
        address = stack.enter_context(socket.create_server(("127.0.0.1", 0), backlog=0)).getsockname()
        stack.enter_context(socket.create_connection(address))  # it fills the queue
        assert node.run(f"unanswered_connections {os.getpid()}") == ""
        late = stack.enter_context(socket.socket())
        late.settimeout(0)
        late.connect_ex(address)
        assert node.run(f"unanswered_connections {os.getpid()}").split()[4:] == ["127.0.0.1", str(address[1])]


@pytest.mark.parametrize(
    ("address", "spelt"),
    [("2001:db8::7", "2001:0db8:0000:0000:0000:0000:0000:0007"), ("::ffff:192.0.2.7", "192.0.2.7")],
)
def test_addresses_of_ipv6_are_spelt_out(node, address, spelt):
    packed = socket.inet_pton(socket.AF_INET6, address)
    words = "".join(f"{int.from_bytes(packed[at : at + 4], sys.byteorder):08X}" for at in range(0, 16, 4))
    assert node.run(f"address_of {words}") == f"{spelt}\n"


@pytest.mark.long
def test_the_users_of_a_file_system_that_is_being_stopped_are_shown(node):
    node.configure('class="ocf" provider="heartbeat" type="Filesystem"', PENDING.format("stop"), directory="/sys/")
    with subprocess.Popen(["sleep", "600"], cwd="/sys/kernel") as user:
        text = node.run("running_agents() { :; }; pending_waits")
        user.kill()
    assert text.startswith("==> users r\n")
    assert f"\n{user.pid} sleep - /sys\n" in text
