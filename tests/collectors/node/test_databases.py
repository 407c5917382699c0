"""How a node asks its databases.  The clients are scripts that record their calls; tests/lab/unnoticed has real ones."""

import os
import re
import signal
import socket
import subprocess
from contextlib import ExitStack

import pytest

from tests.collectors.node.fake_node import Node, needs_root
from tests.support.paths import ROOT

pytestmark = [pytest.mark.bulk, needs_root]

PASSWORD = "Kq7 $made-up"  # noqa: S105
INFO = r"printf 'redis_version:7\r\nrole:master\r\nexecutable:/x\r\nused_memory:%s\r\nmaxmemory:900\r\nmaxmemory_policy:noeviction\r\n'"
PENDING = '<lrm_rsc_op id="r_last_0" operation_key="r_promote_0" operation="promote" op-status="-1"/>'


class Database(Node):
    def ask(self, agent, client, *, history="", slots=100, sockets="/run/made-up", switch="yes", shell=("dash",)):
        """Return what is collected, and the arguments of each call of the client."""
        root, calls = self.root, self.write("calls", "")
        record = f'echo $* >>{calls}; printf %s "$REDISCLI_AUTH$MYSQL_PWD" >{root}/password'
        program = self.write("bin/psql", f"#!/bin/sh\n{record}\n{client}\n", 0o755)
        self.write("bin/cibadmin", f"#!/bin/sh\necho '{history}'\n", 0o755)
        control = f"Database cluster state:   in production\nmax_connections setting:   {slots}"
        self.write("bin/pg_controldata", f"#!/bin/sh\necho '{control}'\n", 0o755)
        self.write("bin/postgres", f"#!/bin/sh\ncat {root}/$2\n", 0o755)
        self.write("bin/my_print_defaults", f"#!/bin/sh\necho --max-connections={slots}\ncat {root}/options\n", 0o755)
        self.write("postmaster.pid", f"{self.server.pid}\n{root}\n1\n5433\n{sockets}\n")
        self.configure(
            f'class="ocf" provider="heartbeat" type="{agent}"',
            user="root", system_user="root", rundir=root, pgdata=root, tmpdir=root,
            bindir=root / "bin", socket=root / "socket",
            client_bin=program, client_binary=program, check_passwd=PASSWORD,
            pid=self.write("redis-server.pid", f"{self.server.pid}\n"),
            config=self.write("redis.conf", f'maxclients {slots}\n# requirepass old\nrequirepass  "{PASSWORD}"\n'),
        )  # fmt: skip
        code = f"with_databases={switch} between_samples_s=0 query_limit_s=60; databases"
        return self.run(code, shell, path=f"{root}/bin:{os.environ['PATH']}"), calls.read_text().splitlines()


@pytest.fixture
def node(tmp_path):
    node = Database(tmp_path)
    with subprocess.Popen(["sleep", "600"]) as node.server:
        yield node
        node.server.kill()


@pytest.mark.parametrize("shell", [("dash",), ("bash",)])
@pytest.mark.parametrize(("agent", "client"), [("redis", f"{INFO} 10"), ("galera", r"printf 'wsrep_ready\tON\n'")])
def test_a_healthy_server_is_asked_once_with_the_password_in_the_environment(node, agent, client, shell):
    text, [call] = node.ask(agent, client, shell=shell)
    assert text.endswith("result answered\n")
    assert (node.root / "password").read_text() == PASSWORD
    assert "Kq7" not in text + call
    assert "executable" not in text


@pytest.mark.parametrize(
    ("agent", "client", "line"),
    [
        ("redis", f"{INFO} 901", "used_memory 901"),
        ("pgsqlms", "echo waiting_commit 7 1", "waiting_commit 7 1"),
        ("galera", r"printf 'wsrep_flow_control_active\ttrue\n'", "wsrep_flow_control_active true"),
        ("pgsql", "exit 124", "result silent"),
    ],
)
def test_a_bad_answer_gets_a_second_sample(node, agent, client, line):
    text, calls = node.ask(agent, client)
    assert text.splitlines().count(line) == len(calls) == 2


def test_a_refused_login_is_neither_repeated_nor_quoted(node):
    text, [_] = node.ask("galera", "echo Access denied for user alice; exit 1")
    assert "result unasked" in text
    assert "alice" not in text


def test_a_server_that_proves_full_gets_no_second_connection(node):
    text, [_] = node.ask("redis", "echo ERR max number of clients reached")
    assert text.count("result full") == 2


@pytest.mark.parametrize(
    ("options", "result"),
    [
        ({"history": PENDING}, "unasked: an operation is pending"),
        ({"slots": 3}, "unasked: it may have no connection to spare"),
        ({"sockets": ""}, "unasked: it has no Unix socket"),
    ],
)
def test_a_server_is_left_alone(node, options, result):
    text, calls = node.ask("pgsql", "true", **options)
    assert text.endswith(f"result {result}\n")
    assert not calls


def test_a_suspended_server_is_named_and_left_alone(node):
    node.server.send_signal(signal.SIGSTOP)
    text, calls = node.ask("redis", "true")
    assert text.count(f"suspended {node.server.pid} server") == 2
    assert not calls


def test_nothing_is_asked_if_that_is_turned_off(node):
    assert node.ask("redis", "true", switch="") == ("", [])


def test_the_exact_queries_are_documented():
    page = (ROOT / "docs/reference/bundle.md").read_text()
    postgresql, galera = re.findall(r'_query="([^"]+)"', (ROOT / "collectors/node/database_kinds.sh").read_text())
    assert postgresql in page
    assert galera in page


def test_psql_cannot_prompt_and_runs_under_a_time_limit(node):
    text, [call] = node.ask("pgsql", "echo replica $(cat /proc/$PPID/comm)")
    assert call.startswith("-X -w -A -t -h /run/made-up -p 5433 ")
    assert "replica timeout" in text


def test_a_client_runs_as_the_owner_of_its_server(node):
    assert node.run("cd /; query_limit_s=60; run_client nobody X '' id -un") == "nobody\n"


@pytest.mark.parametrize(
    ("slots", "superusers", "roles", "is_full"), [(3, 3, "", True), (10, 6, 4, True), (3, 0, "", False)]
)
def test_the_reserved_slots_are_those_of_the_configuration(node, slots, superusers, roles, is_full):
    node.write("superuser_reserved_connections", f"{superusers}\n")
    node.write("reserved_connections", f"{roles}\n")
    text, calls = node.ask("pgsql", "true", slots=slots)
    assert (text.count("result full"), len(calls)) == ((2, 0) if is_full else (0, 1))


@pytest.fixture
def node_with_four_clients(tmp_path):
    node, held = Database(tmp_path), []
    with ExitStack() as stack:
        for family, address in ((socket.AF_UNIX, str(tmp_path / "s")), (socket.AF_INET, ("127.0.0.1", 0))):
            listener = stack.enter_context(socket.create_server(address, family=family))
            held.append(listener.fileno())
            for _ in range(2):
                stack.enter_context(socket.socket(family)).connect(listener.getsockname())
                held.append(stack.enter_context(listener.accept()[0]).fileno())
        node.write("options", f"--port={listener.getsockname()[1]}\n")
        node.server = stack.enter_context(subprocess.Popen(["sleep", "600"], pass_fds=held))
        yield node
        node.server.kill()


@pytest.mark.parametrize("agent", ["redis", "galera"])
@pytest.mark.parametrize(("slots", "is_full"), [(4, True), (5, False), (2, False)], ids=["full", "free", "raised"])
def test_a_server_whose_sockets_show_it_full_is_not_asked(node_with_four_clients, agent, slots, is_full):
    text, calls = node_with_four_clients.ask(agent, f"{INFO} 10", slots=slots)
    assert (f"limit_in_files {slots}" in text) == is_full
    assert (text.count("result full"), len(calls)) == ((2, 0) if is_full else (0, 1))


def test_the_layout_is_noted_without_a_query_unless_a_link_leads_to_another_owner(node):
    node.ask("pgsqlms", "true", switch="")
    node.write("PGSQL.lock", "")
    node.write("PG_VERSION", "9.6\n")
    log = node.write("the log/segment", "").parent
    (node.root / "pg_xlog").symlink_to("the log")
    lines = node.run("query_limit_s=60; database_layouts", ("dash",)).splitlines()
    assert {f"directory {node.root}", "version 9", f"link pg_xlog {log}", "locked yes"} <= set(lines)
    assert (node.root / "calls").read_text() == ""
    os.chown(log, 1, 1)
    assert "directory" not in node.run("query_limit_s=60; database_layouts", ("dash",))


def test_a_rebuild_is_unfinished_until_a_server_has_started(node):
    def layout():
        return node.run('sh -c "$postgresql_unfinished" sh ' + f"'{directory}' || true", ("dash",)).splitlines()[2:]

    directory, log = (node.write(f"{name}/file", "").parent for name in ("db", "log"))
    node.write("db.old/PG_VERSION", "15\n")
    (directory / "pg_wal").symlink_to(log)
    assert layout() == ["unfinished yes", f"link pg_wal {log}"]
    node.write("db/postmaster.opts", "")
    assert layout() == []
