"""What a node does for `--try-addresses`, and what a look keeps of its items."""

import os
import socket

import pytest

from collectors.address_tries import ArpProbe, Connect, tries_item
from collectors.look import outputs_by_node
from collectors.node.item import Item
from collectors.node.program import CollectionScope, program
from collectors.node.ssh import Access

REPLY = "Unicast reply from $8 [{}]  0.5ms"
SILENCE = "Received 0 response(s)"
# By the last byte of the address.  The last machine answers only once.
ARPING = f"""#!/bin/sh
case $8 in
*.1) echo '{SILENCE}' ;;
*.2) echo "{REPLY.format("02:00:C0:A8:C8:3C")}" ;;
*.3) echo "{REPLY.format("2:0:c0:a8:8:c")}" ;;
*.4) echo "{REPLY.format("00:00:00:00:00:00")}" ;;
*.5) echo 'arping: socket: Operation not permitted' >&2 ;;
*.6) echo '..  100% packet loss' ;;
*.7) if mkdir "$0.seen"; then echo "{REPLY.format("02:00:00:00:00:07")}"; else echo '{SILENCE}'; fi ;;
esac
"""


def outputs(*items):
    return outputs_by_node({"here": items}, "here", Access())["here"]


@pytest.mark.long
def test_each_try_has_a_result_and_a_bad_one_was_seen_twice(tmp_path, monkeypatch):
    (tmp_path / "arping").write_text(ARPING)
    (tmp_path / "arping").chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    with socket.create_server(("127.0.0.1", 0)) as server, socket.socket() as closed:
        closed.bind(("127.0.0.1", 0))
        open_port, closed_port = server.getsockname()[1], closed.getsockname()[1]
        probes = [ArpProbe(f"192.0.2.{byte}", "eth0") for byte in range(1, 8)]
        item = tries_item([*probes, Connect("127.0.0.1", open_port), Connect("127.0.0.1", closed_port)])
        lines = outputs(item)[item.file].decode().splitlines()
        server.setblocking(False)
        with server.accept()[0] as connection:
            assert connection.recv(1) == b""
        with pytest.raises(BlockingIOError):
            server.accept()
    assert set(lines) == {
        "# ha-report: address-tries",
        "arp 192.0.2.1 eth0 unanswered",
        "arp 192.0.2.2 eth0 answered: 02:00:c0:a8:c8:3c",
        "arp 192.0.2.3 eth0 answered: 02:00:c0:a8:08:0c",
        "arp 192.0.2.4 eth0 untried: another interface of this node answers",  # that of lo
        "arp 192.0.2.5 eth0 untried: arping needs root",
        "arp 192.0.2.6 eth0 untried: arping gave no result",
        "arp 192.0.2.7 eth0 unanswered",
        f"connect 127.0.0.1 {open_port} connected",
        f"connect 127.0.0.1 {closed_port} failed: Connection refused",
    }


def test_a_collection_has_no_code_that_sends_to_an_address():
    text = program(CollectionScope(0, 0, 0))
    assert "arping" not in text
    assert "try_port" not in text


def test_a_look_keeps_an_empty_output_but_none_that_may_be_incomplete():
    commands = {"whole": "echo a", "empty": "true", "failed": "echo a; false", "gap": "echo a; note_gap why"}
    assert outputs(*(Item(name, command) for name, command in commands.items())) == {"whole": b"a\n", "empty": b""}
