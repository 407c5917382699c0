"""Pseudonyms for the hosts that are no running nodes, and none for versions."""

import json
import re
from datetime import UTC, datetime

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.files.bundle_format import Manifest, NodeRecord
from tests.collectors.redaction.anonymizing import anonymous


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ('<nvpair id="a" name="ipaddr" value="kyoto"/> kyoto', '<nvpair id="a" name="ipaddr" value="host1"/> host1'),
        ('<nvpair value="kyoto:vm-7;osaka:2" name="pcmk_host_map"/>', '<nvpair value="host1:host2;host3:2" name="pcmk_host_map"/>'),
        ('<nvpair name="device" value="filer:/export/a"/>', '<nvpair name="device" value="host1:/export/a"/>'),
        ('<nvpair name="wsrep_cluster_address" value="gcomm://db1,db2"/>', '<nvpair name="wsrep_cluster_address" value="gcomm://host1,host2"/>'),
        ("params hostname=ilo-7 interface=lan", "params hostname=host1 interface=lan"),
        ("GET https://ha:x@vcenter.acme.shop/sdk", "GET https://ha:x@host1.domain1.example/sdk"),
        ("subject=CN = gw.acme.shop, DNS:*.acme.biz", "subject=CN = host1.domain1.example, DNS:*.domain2.example"),
        ("AH02565: www.acme.com:443 in /var/www", "AH02565: host1.domain1.example:443 in /var/www"),
        ("mail to ops@acme.org", "mail to user1@domain1.example"),
        ("-----BEGIN CERTIFICATE-----\nd3d3LmFjbWUu\nY29t\n-----END CERTIFICATE-----", "-----BEGIN CERTIFICATE-----\n******\n-----END CERTIFICATE-----"),
        ("2026-11-23T02:01:35+09:00 kyoto sshd[7]: x", "2026-11-23T02:01:35+09:00 host1 sshd[7]: x"),
    ],
)  # fmt: skip
def test_a_host_is_found_where_a_file_calls_it_one(text, expected):
    assert anonymous(text) == expected


@pytest.mark.parametrize(
    "text",
    [
        "libfoo\t5.5.2.5-2", "libfoo\t10.5.2.1-20", "upgrade libfoo:amd64 5.5.2.5-2 5.5.2.6-1", "ii  libfoo   1:6.9.1.6-13  amd64",
        "libfoo-10.5.2.1-20.el8.x86_64", "imagemagick 8:6.9.11.60+dfsg-1.6", "Version: 11.2.0.4",
        "/etc/rc.local and httpd.conf.bak", "quorum.device.net (str)", "java.net.ConnectException", "https://clusterlabs.org/x",
        '<nvpair name="port" value="623"/><nvpair name="pcmk_host_check" value="static-list"/>', "addr=0x1f ip=ffff8800deadbeef",
    ],
)  # fmt: skip
def test_a_version_and_what_only_looks_like_a_host_stay(text):
    assert anonymous(text) == text


@pytest.mark.parametrize(
    "form", ["range {}-20", "range {0}-{0}", "ip-{}-2", "IPaddr_{}_start_0", "thread http-nio-{}-8080-exec"]
)
def test_an_address_in_a_range_or_a_name_is_no_version(form):
    assert "51.100.10" not in anonymous(form.format("198.51.100.10"))


def test_the_manifest_names_no_node_that_sent_nothing(tmp_path):
    (tmp_path / "in").mkdir()
    now = datetime(2026, 11, 23, tzinfo=UTC)
    nodes = [NodeRecord("kyoto", problem="ssh: connect to host kyoto port 22: No route to host")]
    Manifest("1", "web", now, now, now, nodes=nodes).save(tmp_path / "in")
    (tmp_path / "in" / "description.txt").write_text(
        "By: ha-report 1, as tanaka@osaka\n  node:    kyoto, unreachable\n"
    )
    done = CliRunner().invoke(main, ["redact", "--anonymize", str(tmp_path / "in"), str(tmp_path / "out")])
    assert done.exit_code == 0, done.output
    [node] = json.loads((tmp_path / "out" / "manifest.json").read_text())["nodes"]
    assert (node["name"], node["problem"]) == ("host1", "ssh: connect to host host1 port 22: No route to host")
    assert (
        tmp_path / "out" / "description.txt"
    ).read_text() == "By: ha-report 1, as user1@host2\n  node:    host1, unreachable\n"


@pytest.mark.parametrize(
    "line",
    [
        "[Warning] Aborted connection 16 to db: 'shop' user: 'ktanaka' host: 'billingsrv' (Got an error)",
        "[Note] Slave I/O thread: connected to master 'ktanaka@billingsrv:3306',replication started",
        "[ERROR] Replica I/O for channel '': Error connecting to source 'ktanaka@billingsrv:3306'.",
        "[Warning] Hostname 'billingsrv' does not resolve to '10.9.8.5'.",
        "[Warning] Host name 'billingsrv' could not be resolved",
        "[Note] 'CHANGE MASTER TO executed'. Previous state master_host='billingsrv', master_port='3306'",
        "sql: CHANGE MASTER TO MASTER_HOST = 'billingsrv', MASTER_USER = 'ktanaka'",
        "sql: GRANT ALL ON shop.* TO 'ktanaka'@'%'",
        '2026-12-29 08:11:58.089 UTC [939] ktanaka@shop ERROR:  relation "x" does not exist',
        "2026-12-29 08:11:58.089 UTC [939] ktanaka@[unknown] LOG:  connection received: host=billingsrv port=4",
        "1903:S 29 Dec 2026 08:16:32.032 * Connecting to MASTER billingsrv:6379",
        "1903:S 29 Dec 2026 08:16:33.032 * REPLICAOF billingsrv:6379 enabled",
        "1903:M 29 Dec 2026 08:16:33.032 * Replica billingsrv:6379 asks for synchronization",
        "10:00:00.000Z process pid=812 role=peer -- postgres: ktanaka shop billingsrv(43990) INSERT ;",
        "10:00:00.000Z process pid=812 role=peer -- postgres: 15/main: ktanaka shop [local] idle ;",
        "10:00:00.000Z process pid=812 role=peer -- postgres: walsender ktanaka billingsrv(43990) streaming ;",
        "10:00:00.000Z process pid=812 role=blocker -- sshd: ktanaka@pts/0 ;",
    ],
)
def test_logins_and_hosts_of_database_servers_are_replaced(line):
    assert not re.search("ktanaka|billingsrv", anonymous(line))


def test_the_words_with_which_databases_name_no_login_stay():
    text = "Aborted connection 9 to db: 'unconnected' user: 'unauthenticated' host: 'connecting host' (closed)"
    assert anonymous(text) == text


@pytest.mark.parametrize(
    "command",
    [
        "psql -U ktanaka -h billingsrv shop",
        "psql --username ktanaka --host billingsrv",
        "psql postgresql://ktanaka:Kx7pQ2zz@billingsrv/shop",
        "mysql -uktanaka -pKx7pQ2zz -hbillingsrv",
        "mysql --user=ktanaka --password=Kx7pQ2zz --host=billingsrv",
        "redis-cli --user ktanaka -a Kx7pQ2zz -h billingsrv",
        "sqlplus ktanaka/Kx7pQ2zz@billingsrv",
        "runuser ktanaka -c 'PGPASSWORD=Kx7pQ2zz psql \"host=billingsrv user=ktanaka\"'",
    ],
)
def test_no_login_stays_in_the_records_of_the_recorder(tmp_path, command):
    (tmp_path / "recorder.txt").write_text(
        f"# ha-report: recorder\nformat 1\n2026-12-29T23:00:19.958Z process pid=7 role=child -- {command} ;\n"
    )
    result = CliRunner().invoke(main, ["redact", "--anonymize", str(tmp_path / "recorder.txt"), str(tmp_path / "out")])
    assert result.exit_code == 0
    assert not re.search("ktanaka|billingsrv|Kx7pQ2zz", (tmp_path / "out").read_text())


@pytest.mark.parametrize(
    "text", ["\n  on {} {{\n }}\n on {}\n {{", 'resource r {{ on "{}" {{ }} on {}{{', "\n\ton {} {} {{"]
)
def test_the_hosts_of_drbd_are_replaced(text):
    assert anonymous(text.format("kyoto", "osaka")) == text.format("host1", "host2")


def test_a_sentence_before_a_brace_names_no_host_of_drbd():
    assert anonymous("gave up on invoices {7}") == "gave up on invoices {7}"


@pytest.mark.parametrize(
    ("name", "value", "stays"), [("fail-count-web_ip", "INFINITY", True), ("server_ip", "infinity", False)]
)
def test_an_infinite_fail_count_of_an_address_is_no_host(name, value, stays):
    cib = f'<cib><nvpair id="a" name="{name}" value="{value}"/></cib>'
    assert (f'value="{value}"' in anonymous(cib)) is stays
