"""Comments, logged checksums and addresses in the names of nodes go; what only resembles them stays."""

import gzip
import json
from pathlib import Path

import pytest

from collectors.redaction.mask_file import Redactor
from tests.collectors.redaction.anonymizing import anonymous
from tests.commands.sharing import FAILURE, everything_public, members, run, written
from tests.support.each_row import for_each

pytestmark = pytest.mark.bulk

SUM = "5e01c29a0b44d17c3e2f585e01c29a0b44d17c3e"


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def test_redact_drops_and_counts_the_comments_of_hosts_and_firewalls():
    written("in/hosts.gz", gzip.compress(b"# for Quellbach\n10.0.0.9 ilo9#pw cobaltpepper\n"))
    written("in/rules", 'tcp dport 22 accept comment "for Quellbach"\n')
    run("redact", "in", "out")
    assert gzip.decompress(Path("out/hosts.gz").read_bytes()) == b"\n10.0.0.9 ilo9\n"
    assert Path("out/rules").read_text() == 'tcp dport 22 accept comment "******"\n'
    assert [row["count"] for row in json.loads(Path("out/redaction.json").read_text())["redacted"]] == [2, 1]


def test_share_drops_a_comment_in_which_two_nodes_differ():
    written("in/messages", FAILURE)
    written("in/differences.txt", "corosync.conf differs\n    -# for Quellbach\n    +token: 3000\n")
    run("share", "in")
    assert members()["differences.txt"] == b"corosync.conf differs\n    -\n    +token: 3000\n"


@for_each(
    [
        "    0     0 DROP  tcp  --  *  *  0.0.0.0/0  0.0.0.0/0  tcp dpt:80 /* {} */",
        '-A INPUT -m comment --comment "{}" -j DROP',
        "iptables -A INPUT -m comment --comment {} -j DROP",
        "COMMAND=/usr/sbin/ufw --force allow 22 comment {}",
        '{{"message": "nft add rule inet filter input accept comment {}", "pid": 7}}',
        "ansible-iptables: Invoked with chain=INPUT comment={} jump=ACCEPT",
        "ansible-community.general.ufw[7]: Invoked with rule=allow comment={}",
    ]
)
def test_a_rule_keeps_all_but_its_comment(row):
    assert anonymous(row.format("for Quellbach")) == row.format("******")


@for_each(['tcp dport 22 accept comment "{}"', '-A INPUT -m comment --comment "{}" -j DROP'])
def test_a_pasted_comment_may_end_like_an_attribute(row):
    assert anonymous(row.format("Quellbach aGVsbG8=")) == row.format("******")


def test_a_word_with_an_equals_sign_does_not_end_a_comment_that_ansible_logs():
    row = "ansible-iptables Invoked with comment={} jump=ACCEPT"
    assert anonymous(row.format("see ticket=7 of Quellbach")) == row.format("******")


def test_a_pasted_row_of_hosts_loses_its_comment():
    assert anonymous("# cat /etc/hosts\n127.0.0.1 localhost # Quellbach") == "# cat /etc/hosts\n127.0.0.1 localhost "


@for_each(
    [
        '<nvpair value="no comment " id="a"/>',
        "error: unterminated comment in line 3",
        "nft failed: unterminated comment in line 3",
        "ansible-iptables Invoked with chain=INPUT comment=None jump=ACCEPT",
        "serial-getty@ttyS0.service enabled enabled",
        "* ifup@enp1s0.service loaded failed failed ifup",
        "statement: SELECT /* all rows */ 1",
        "    alias /srv/www;",
        "udp 0.0.0.0:68 pid=7 program=dhclient unit=ifup@enp1s0.service",
        "tcp 0.0.0.0:5432 pid=7 program=postgres unit=postgresql@15-main.service",
        "    247     246 haclust+  TS      -   0 Ss",
    ]
)
def test_what_resembles_a_comment_or_a_login_stays(row):
    assert anonymous(row) == row


@for_each(["checksum=%s", "checksum=sha1:%s", '{"checksum": "%s"}', "changed '{sha1}%s' to", "to puppet with sum %s"])
def test_the_logged_checksum_of_a_file_is_masked(row):
    assert Redactor().mask_text(row % SUM) == row % "******"


@for_each(["checksum=None", "get_checksum=True checksum_algorithm=sha1", "bad checksum=0x1f2e", f"commit {SUM}"])
def test_other_words_about_checksums_stay(row):
    assert Redactor().mask_text(row) == row


@pytest.mark.parametrize("name", ["web-10.83.27.{}", "web.11.83.27.{}", "web-10.83.27.{}.quellbach.com"])
def test_nodes_that_are_named_after_their_addresses_get_a_whole_pseudonym_each(name):
    written("messages", "".join(FAILURE.replace("kyoto7", name.format(number)) for number in (5, 50)))
    run("share", "messages")
    assert "83.27" not in everything_public()
    hosts = {line.split()[1].removesuffix(b".domain1.example") for line in members()["messages"].splitlines()}
    assert hosts == {b"host1", b"host2"}
