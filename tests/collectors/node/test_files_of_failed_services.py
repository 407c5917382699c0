"""Configurations, logs and starts of a failed service that neither its parameters nor its errors name."""

import gzip
import io
import os
import shutil

import pytest

from collectors.collect import _follow_ups
from collectors.node.receive import NodeReceiver
from collectors.node.shared_paths import logs_in
from collectors.redaction.hold_until_masked import BlockStore
from ha_report.files.bundle_format import COMPLETE, NodeRecord
from tests.collectors.node.fake_node import FAILED, facts, with_config

pytestmark = pytest.mark.bulk

UNIT = 'class="systemd" type="ledger"'


def test_a_file_that_a_setting_names_is_collected_unless_it_may_hold_logins(node):
    rules, logins = (node.write(f"etc/app/{name}", "x") for name in ("rules", "list"))
    with_config(node, f"filter = '{rules}'\nauth_file = {logins}\nstore = {node.write('data/rows', 'x')}\n")
    assert list(node.files()) == ["/app/app.conf", "/etc/app/rules"]


def test_only_the_settings_of_a_unit_s_own_package_are_candidates(node):
    node.configure(UNIT, FAILED)
    node.write("work/unit.ledger", "FragmentPath=/usr/lib/systemd/system/ledger.service\n")
    paths = "/etc /etc/default /etc/books /etc/books/main /etc/init.d/ledger /lib/systemd/system/ledger.service"
    node.write("var/lib/dpkg/info/books.list", paths.replace(" ", "\n") + "\n")
    node.write("var/lib/dpkg/info/other.list", "/etc/other.conf\n")
    assert node.sh("have() { true; }; packaged_configurations").split() == ["/etc/books", "/etc/books/main"]


def test_logs_are_found_by_descriptors_and_command_lines_but_never_those_of_audits_or_data(node):
    node.configure(status=FAILED)
    rows = {
        "writes\tr": ["log/open.log", "log/db/audit.log", "log/auth.log", "log/access.log", "lib/db/redo.log"],
        "names\tr": ["log/argument.log", "log/open.log"],
        "writes\thealthy": ["log/other.log"],
    }
    needs = [f"{start}\t{node.write(f'var/{name}', 'x')} -\n" for start, names in rows.items() for name in names]
    needs.append(f"made\tr\t{node.write('var/log/own/server.log', 'x').parent}\n")
    node.write("work/needs.txt", "".join(needs))
    said = node.sh("configured_logs /dev/null")
    assert logs_in([said.encode()]) == ["/var/log/open.log", "/var/log/argument.log", "/var/log/own/server.log"]


def test_a_node_is_asked_for_the_logs_that_only_others_have_sent(tmp_path):
    sent = {"runs": ("0", b"==> /var/log/open.log\n"), "failed": ("127", b""), "hangs": ("timed-out", b"")}
    receivers = {}
    for name, (status, text) in sent.items():
        receivers[name] = NodeReceiver(NodeRecord(name, state=COMPLETE), tmp_path, None, BlockStore(tmp_path))
        receivers[name].hold("more_service_logs.txt", io.BytesIO(text).read, 0)
        receivers[name].read_status(f"more_service_logs.txt {status} 1 2")
    asked = {receiver.record.name: request.logs for receiver, request in _follow_ups(receivers)}
    assert asked == {"failed": ["/var/log/open.log"]}


def test_another_node_can_ask_only_for_logs(node):
    (node.root / "var/log/link.log").symlink_to(node.write("etc/shadow", "hidden"))
    paths = [node.root / "var/log/link.log", node.write("var/log/secure", "hidden"), node.write("var/log/a.log", "x")]
    assert node.sh("logs_of_other_nodes '{}'".format("\n".join(map(str, paths)))) == "==> /var/log/a.log\nx\n"


def test_the_file_type_is_recorded_without_the_content(node):
    contents = {
        "pem": b"-----BEGIN PRIVATE KEY-----\nhidden\n",
        "text": "größe\thidden\r\n".encode(),
        "utf-16": "hidden".encode("utf-16"),
        "sqlite": b"SQLite format 3\0hidden",
        "gzip": gzip.compress(b"hidden"),
        "binary": b"hidden\x93\x02",
        None: b"",
    }
    for kind, content in contents.items():
        (node.root / f"{kind}.state").write_bytes(content)
    said = node.sh(f"ls {node.root}/*.state | statuses | titled paths")
    kinds = {row.path: row.content for row in facts(said).paths if row.kind == "file"}
    assert kinds == {f"/{kind}.state": kind for kind in contents}
    assert "hidden" not in said


@pytest.mark.parametrize(
    ("after_second_start", "since"),
    [("Stopping ledger", 2000), ("ledger.service: Failed with result", 995)],
)
def test_the_last_start_before_the_window_counts_unless_the_unit_failed_right_after(node, after_second_start, since):
    node.configure(UNIT, FAILED)
    (node.root / "run/systemd/system").mkdir(parents=True)
    journal = f"""journalctl() {{ case $* in
        *$unit_started) printf '__REALTIME_TIMESTAMP=%s000000\\n' 2000 1000 ;;
        *$unit_starting) echo __REALTIME_TIMESTAMP=995000000 ;;
        *'cat --since @2000'*) echo 'Started ledger'; echo '{after_second_start}' ;;
        *short-iso*) echo "$5 $6" ;; esac; }}"""
    assert node.sh(f"{journal}; last_starts") == f"==> ledger.service\n--since @{since}\n\n"


@pytest.mark.parametrize("agent", ['class="ocf" provider="acme" type="ledger"', 'class="lsb" type="ledger"'])
@pytest.mark.parametrize(("monitor", "period"), [("ok", "@1940 @2060"), ("not running", "@990.000000 @1030")])
def test_an_agent_s_last_good_start_lies_between_its_other_attempts(node, agent, monitor, period):
    node.configure(agent, FAILED)
    (node.root / "run/systemd/system").mkdir(parents=True)
    results = {
        2500: "start operation for r2 on red: ok",
        2010: f"monitor operation for r on red: {monitor}",
        2000: "start operation for r on red: ok",
        1030: "stop operation for r on red: ok",
        1000: "start operation for r on red: 0 (ok)",
        990: "start operation for r on red: error",
    }
    entries = (
        f"__REALTIME_TIMESTAMP={at}000000\nMESSAGE= notice: Result of {text}\n\n" for at, text in results.items()
    )
    journal = f"""journalctl() {{ case $* in
        *=crmd) cat {node.write("export", "".join(entries))} ;;
        *'=ledger(r)') echo "$6 $8"; echo 'now red runuser[7]: session opened' ;; esac; }}"""
    assert node.sh(f"{journal}; last_starts") == f"==> r\n{period}\n\n"


def test_a_log_that_is_not_a_usual_one_keeps_the_lines_near_a_failure_too(node):
    log = node.write("var/log/db/a.log", "09:10 early\n09:30 cause\n" + "09:50 later\n" * 300 + "09:30 last\n")
    said = node.sh(f"eventful_regex() {{ echo 09:30; }}; logs_of_other_nodes {log}")
    assert said.strip().splitlines()[1:] == ["09:30 cause", *["09:50 later"] * 199, "09:30 last"]


@pytest.mark.parametrize(("parent", "found"), [("clone", ["/srv/db/log/today.log"]), ("group", [])])
def test_a_replica_s_logs_are_collected_without_a_failure_but_only_those_of_its_account(node, parent, found):
    if os.getuid():
        pytest.skip("needs root, to give files to another account")
    node.write("work/cib.xml", f'<{parent} id="c">\n<primitive id="r" class="ocf" type="pgsql"/>\n</{parent}>\n')
    for name in ("log/today.log", "tc.log"):
        shutil.chown(node.write(f"srv/db/{name}", "x"), "nobody")
    paths = node.root / "srv/db", node.root / "srv/db/tc.log", node.write("srv/of-root.log", "hidden")
    node.write("work/needs.txt", "account\tr\tnobody\n" + "".join(f"names\tr\t{path} -\n" for path in paths))
    assert node.sh("configured_logs /dev/null; true").split()[1::3] == found


@pytest.mark.parametrize(
    ("text", "is_collected"),
    [
        ("Time\t\t    Id Command\tArgument\n", False),
        ("\t\t    12 Query\tSELECT 1\n", False),
        ("# Query_time: 3.1\n", False),
        ("[ERROR] 12 Query was interrupted\n", True),
    ],
)
def test_a_query_log_is_left_out_whatever_its_name(node, text, is_collected):
    log = node.write("var/log/db/node01.log", text)
    assert ("node01.log" in node.sh(f"logs_of_other_nodes {log}; true")) == is_collected
