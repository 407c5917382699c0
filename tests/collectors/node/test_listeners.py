"""listeners.txt as the shell on a node prints it, for real sockets on the loopback interface."""

import os
import shutil
import subprocess
import sys

import pytest

from tests.collectors.collecting import ALL_SHELLS
from tests.collectors.node.fake_node import Node, facts

pytestmark = pytest.mark.bulk

SERVER = """
import socket, sys
tcp, udp = socket.create_server(("127.0.0.1", 0)), socket.socket(type=socket.SOCK_DGRAM)
udp.bind(("127.0.0.9", 0))
client = socket.create_connection(tcp.getsockname())
print(tcp.getsockname()[1], udp.getsockname()[1], flush=True)
sys.stdin.read()
"""


@pytest.fixture
def ports():
    """Run a server that, like many, no longer has the environment with which its parent was started."""
    command = ["sh", "-c", 'env -i "$0" -S -c "$1"; :', sys.executable, SERVER]
    environment = {"PATH": os.environ["PATH"], "OCF_RESOURCE_INSTANCE": "shop:0", "PASSWORD": "canary"}
    with subprocess.Popen(command, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE) as server:
        yield [int(word) for word in server.stdout.readline().split()]


def own_sockets(text):
    return [(row.protocol, row.address, row.port) for row in facts(text).listeners if row.resource == "shop:0"]


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_the_listeners_of_a_resource_are_found_by_its_ancestors(shell, ports, tmp_path):
    text = Node(tmp_path).run("own_id=0; listeners", shell)
    assert {("tcp", "127.0.0.1", ports[0]), ("udp", "127.0.0.9", ports[1])} <= {*own_sockets(text)}
    assert [row for row in own_sockets(text) if row[2] == ports[0]] == [("tcp", "127.0.0.1", ports[0])]
    assert "canary" not in text


def test_coreutils_are_enough(ports, tmp_path):
    (tmp_path / "bin").mkdir()
    for name in ("cat", "date", "head", "id", "ls", "od", "tr"):
        (tmp_path / "bin" / name).symlink_to(shutil.which(name))
    assert ("tcp", "127.0.0.1", ports[0]) in own_sockets(
        Node(tmp_path).run("own_id=0; listeners", path=tmp_path / "bin")
    )


@pytest.mark.parametrize("setting", ["own_id=1000", "own_id=0 max_listeners=1"])
@pytest.mark.usefixtures("ports")
def test_a_list_that_may_lack_something_is_not_used(setting, tmp_path):
    text = Node(tmp_path).run(f"{setting}; listeners")
    assert "tcp " in text
    assert facts(text).listeners == ()


@pytest.mark.parametrize(
    ("is_little_endian", "digits", "address"),
    [
        ("yes", "0501000A", "10.0.1.5"),
        ("", "0A000105", "10.0.1.5"),
        ("yes", "0" * 32, "[::]"),
        ("yes", "0" * 24 + "01000000", "[::1]"),
        ("yes", "0000000000000000FFFF00000501000A", "10.0.1.5"),
        ("yes", "000200FD000000000000000020010000", "[fd00:0200:0000:0000:0000:0000:0000:0120]"),
    ],
)
def test_addresses_are_read_in_either_byte_order(is_little_endian, digits, address, tmp_path):
    code = f'is_little_endian={is_little_endian}; decode_address {digits}; echo "$socket_address"'
    assert Node(tmp_path).run(code).strip() == address
