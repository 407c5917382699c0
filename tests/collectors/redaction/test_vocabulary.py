"""Only the software's own words stay, and the stand-ins keep kind and shape.  All names and numbers are made up."""

import errno
import os
import re
from xml.etree import ElementTree as ET

from collectors.redaction.vocabulary import unknown_words
from collectors.redaction.vocabulary.compounds import Compounds
from collectors.redaction.vocabulary.stand_ins import Likenesses, stand_ins_for, words_found_in
from collectors.redaction.vocabulary.unknown_words import WordFinder
from collectors.redaction.vocabulary.words import software_words
from tests.support.each_row import for_each
from tools.vocabulary import of_ha_report, of_packages
from tools.vocabulary.compounds import compounds_in
from tools.vocabulary.package_texts import texts_of
from tools.vocabulary.source_texts import texts_in_source


def published(text, resources=()):
    data, vocabulary = text.encode("utf-8", "surrogateescape"), software_words()
    finder = WordFinder(
        vocabulary, frozenset({"host1"}), frozenset(), frozenset(), resources, Compounds(vocabulary, (), resources)
    )
    stand_ins = stand_ins_for(finder, words_found_in(finder, data), {"host1"}, vocabulary.own, Likenesses())
    return stand_ins.applied_to(data).decode()


@for_each(
    [
        "Jan  5 04:30:57.123456 host1 pacemaker-controld[1234567]: notice: Result of start operation for vip on host1: ok",
        "2026-05-04T10:00:00.095000+09:00 host1 corosync[71]:   [TOTEM ] Token has not been received in 22517 ms",
        "heartbeat[812]: 2009/03/04_10:00:01 WARN: node host1: is dead",
        "host1 pacemaker-schedulerd[96] (schedule_fencing_and_shutdowns) notice: No fencing will be done",
        "host1 kea-dhcp4[80]: Kea DHCPv4 server: Dhcp4",
        "mysql -uroot; PROJECT=default; PROJECT=$name",
        "host1 systemd[1]: Stopped target Multi-User System.",
        "kernel: EXT4-fs (nvme0n1p2): Remounting filesystem read-only; enp0s31f6 eth0 sdb1",
        "Starting Pacemaker 2.1.7-5.el9_4 | build=0f7f88312 (version 2.1.7-5.el9_4-0f7f88312)",
        "Current DC: host1 (version 2.1.5-a3f44794f94) 4.18.0-372.9.1.el8.x86_64 3.1.7-1+deb12u2",
        '<lrm_rsc_op call-id="123456" last-rc-change="1797628662" exec-time="20013" score="1000000"/>',
        "drwxr-xr-x 2 root root     53211 Dec 18 21:13 /etc/corosync/corosync.conf",
        "inet6 fe80::5074:50ff:feba:7940/64 192.0.2.7:50122 02:74:50:ba:79:40 size=73920418 16/B374D848",
        "inet6 addr:fd7a:c3e::b2f/64 [fd7a::9be]:5405 vip_fd7a::9be ::ffff:c0a8:1a07; 0000:3b:00.1 on device fd:1c [8086:10d3]",
        "INFO: RA ==== end action monitor_clone with rc=1 (0.162.5) (69s)====",
        "ORA-01017: AH00072: FileNotFoundError: password=******~kqzv12 &quot;a\\x2db&quot; failed#012again",
        "version 1.1.16-12.el7-94ff4df 2.1.2-4.el8_6.2-ada5c3b36e2 2.0.1+20190417.13d370ca9-3.6.1-2.0.1+20190417.13d370ca9",
        "[CPG   ] RecurringOp: LogAction: task kworker/0:1:44 hana_h10_op_mode logreplay syncmem",
        "pengine[95]:   notice: unpack_first_rsc_op: no-quorum-policy PCMK_debug pe-input-31.bz2 messages-20260504.gz",
        "session-12.scope srv-data.mount net.ipv4.ip_forward stats.srp.mcast_tx pacemaker-cluster-libs utf8mb4_general_ci",
        "[TOTEM ] Retransmit List: 1a 1b 1c 1d 1e 1f 20 21 22 23 24 25",
        "[QUORUM] Members[8]: 11 12 13 14 15 16 17 18",
        "[QUORUM] Sync joined[18]: 1 2 3 4 5 6 7 8 9 10 11 12 13 14 15 16 17 18",
        "[TOTEM ] A new membership (1.2a) was formed. Members left: 11 12 13 14 15 16 17 18",
        "sd 2:0:0:1: [sdb] tag#12 Read(10) 28 00 00 00 08 00 00 00 08 00; SCSI-3; task jbd2/dm-0-8:412",
        "xfs_imap_to_bp+0x5c/0xa0; drbdadm initial-split-brain minor-0; AES-256-GCM",
        "postgresql@15-main.service on x86_64-pc-linux-gnu",
        "info: Start 20s-interval monitor for vip; Start 1m30s-interval monitor",
        "is DOWN, reason: Layer4 connection problem; L7STS",
        " 1  0      0 812344  10232 902112    0    0    12    31  210  402  1  1 98  0  0",
        "Stopped User Manager for UID 0; user session of user root; the user defined signal; user admin",
    ]
)
def test_the_words_of_the_software_stay(row):
    assert published(row) == row


@for_each(
    [
        "held by «Marisol» «Etxeberria» since 20:55",
        "logger[1605]: «Mark» is away, ask «Bill» «Page» or «May»",
        "no certificate for «Next» «Square», owner: «Target»; «DE89 3704 0044 0532 0130 00» «Network!99»",
        "«Müller», «山田», «Ольга», «Mu\u0308ller», «M\udcfcller»",
        r"«M%C3%BCller» «M&#xFC;ller» «M\u00fcller» «M\xc3\xbcller» «\u0418\u0432» «M\303\274ller»",
        "for «CHG0048213», «INC-20417», «INV-2026-48213», case «4821» and #«4822»",
        "call «+49 171 5550123» or «415-555-0123»; card «4111 1111 1111 1111», VALUES (7,«4111111111111111»)",
        "«73920418» rejected, then «480913»",
        "tried «Vq7rTz2k», «Summer24», «admin123», «password1» and «7F3A-91BC-22D0»",
        "«26492592bfcccad18170e71c72d676d59a03d9ab» «b14698b1-c45e-4982-909e-abe1b05b6a8b» «a1:b2:c3:d4:e5:f6:a7:b8»",
        'database "«members»" in /srv/«horizon»/data',
        "PROJECT=«silent-spring» project_name=«global» DATABASE=«store»",
        "mysql -u«marigold»; this and «shutdowns»",
        "executing - rsc:«ab12» action:start; Started «fe07»:0 and «ce31»:demote; connect to «db09»:5432",
        "«ghost123» and «marigold»host1",
        "backend «sap-prod-db» «us-east-db-02» «dc2-esx-14» «uk-dc1-fs» «web01» «test-01» «mail_server» «nfs-server-01» «db-node1» «r12-u07» «open.file.server»",
        "tried «Master_0815», «admin@2024», «oracle_2019», «Postgres15»! «manager1» «system1» «server2» «bond007» «team2024» «ubuntu123» «backup-20240101» «system#1» «root$ok»",
        "backend «sap-fs01» «prod-vip01» «storage-ip1» postgresql@15-«marigold».service",
        "key «70,61,73,73,77,6f» and «4b, 65, 73, 74»; Members[2]: 1 «73920418»",
        "«prod-db»_start_0 fail-count-«prod-db»#monitor_10000 /var/log/«order-entry».log.1",
        "user «mark» has left, and so has user «build»; user=«stone»; connect to host «backup» port 22",
        "«00000000  9e 41 c7 0b 5d f2 38 a6  e1 7c 04 bb 63 d9 2f 85  |.A..].8..|..c./.|»",
        "«00000010  31 32                                             |12|»",
        "«00000000: 4b65 7374 7265 6c2d 5761 792d 3931 0a    Kestrel-Way-91.»",
        "«0000000   K   e   s   t   r   e   l   -   9   1  \\n»",
        "«0000000 062513 072163 062562 026554»",
        "key «3f 9a 71 c4», «75 73 65 72 20 31 32 33», «4b65 7374 7265», «0x4b, 0x65, 0x73, 0x74» and «o p e n u p»",
        r"got «\x4b\x65\x73\x74» and [«75, 101, 115, 116, 114, 101»]",
    ]
)
def test_names_secrets_and_personal_numbers_go(row):
    text, kept = row.replace("«", "").replace("»", ""), re.split("«.*?»", row)
    match = re.fullmatch("(.+?)".join(map(re.escape, kept)), published(text))
    assert match, published(text)
    assert [part for part in re.findall("«(.*?)»", row) if part in published(text)] == []


def test_the_errors_of_the_system_stay():
    text = "".join(f"failed: {os.strerror(code)}\n" for code in errno.errorcode)
    assert published(text) == text


def test_stand_ins_keep_kind_case_and_shape():
    text = "/opt/foxglove/heron.conf Marigold MARIGOLD marigold QZW b14698b1-c45e-4982-909e-abe1b05b6a8b (73920418 or 51920417"
    expected = "/opt/dir1/file1.conf Word1 WORD1 word1 X01 e0000000-0000-0000-0000-000000000001 (90000002 or 90000001"
    assert published(text) == expected


def test_a_stand_in_differs_from_the_words_that_stay():
    assert published("/etc/file1 /etc/marigold") == "/etc/file1 /etc/file2"


def test_a_number_that_one_line_explains_stays_in_all():
    assert published("sshd[73921]: done\n73921 and 73922 died") == "sshd[73921]: done\n73921 and 90001 died"


def test_a_round_number_goes_only_where_it_is_somebodys():
    assert published("ticket 20000\ngot 20000") == "ticket 90001\ngot 20000"


def test_a_name_stays_only_in_a_phrase_of_the_software():
    assert published("Max open files\nMax called") == "Max open files\nWord1 called"


def test_a_resource_has_one_name_whatever_stands_beside_it():
    text = "vip2_partner: ok\nvip2_partner cannot run\nwaiting for partner_vip\nthe link partner cannot answer"
    expected = "vip2_word1: ok\nvip2_word1 cannot run\nwaiting for word1_vip\nthe link partner cannot answer"
    assert published(text, ["vip2_partner", "partner_vip"]) == expected


def test_a_resource_whose_id_is_one_word_of_a_phrase_has_one_name():
    text = "start of partner failed\nstart operation for partner on host1\npartner cannot run"
    assert published(text, ["partner"]) == text.replace("partner", "word1")


def test_a_resource_of_known_words_has_one_name_in_all_that_the_tools_make_of_it():
    text = (
        "{0} {0}_start_0 {0}-clone cli-prefer-{0} {0}-instance_attributes-ip {0}-monitor-interval-10s order-{0}-g_web"
    )
    assert published(text.format("vip_mail_server"), ["vip_mail_server", "g_web"]) == text.format("vip_word1")
    assert published(text.format("fs_data"), ["fs_data", "g_web"]) == text.format("fs_data")


def test_a_resource_in_a_longer_name_does_not_make_that_known():
    assert published("web web-01 hr-web-02", ["web"]) == "web id1 id2"


def test_a_compound_goes_although_another_line_makes_one_of_its_words_a_name():
    assert published('database "freelist" is gone\nprod-freelist-01') == 'database "word1" is gone\nid1'


def test_a_duration_stays_only_after_its_label():
    durations = '<op interval="P10S" timeout="PT1M30S"/> <nvpair name="failure-timeout" value="P1D"/>'
    assert published(durations) == durations
    assert published(f"{durations} SID=P1D timeout=P1Dx7") == f"{durations} SID=X01 timeout=id1"


def test_a_resource_that_is_called_after_a_phrase_leaves_it_alone():
    assert (
        published("link-partner: link partner cannot answer", ["link-partner"]) == "word1: link partner cannot answer"
    )


def test_a_word_that_one_line_calls_a_name_goes_in_all():
    assert published('database "freelist" is gone\nopened freelist') == 'database "word1" is gone\nopened word1'


def test_both_tags_of_an_element_come_out_equal():
    assert ET.fromstring(published("<a><Max open='1'><marigold/></Max></a>"))[0][0].tag.startswith("word")  # noqa: S314


def test_the_script_takes_messages_but_neither_comments_nor_authors(tmp_path):
    script = tmp_path / "tool/usr/bin/tool"
    script.parent.mkdir(parents=True)
    script.write_text('#!/bin/sh\n# marigold\necho "Author: Etxeberria"\necho "Mark the quorumdisk as Grant table"\n')
    dictionary = tmp_path / "usr/share/dict/american-english"
    dictionary.parent.mkdir(parents=True)
    dictionary.write_text("Grant\nMark\ntable\nwombat\n")
    texts = {"pacemaker": list(texts_of(tmp_path / "tool"))}
    lines = list(of_packages.vocabulary_lines(texts, of_packages.Dictionary(tmp_path)))
    assert {"quorumdisk", "Grant\t\ttable"} <= set(lines)
    assert not re.search("marigold|Etxeberria|wombat", "\n".join(lines))


def test_the_script_binds_a_word_to_its_place_in_a_function(tmp_path):
    dictionary = tmp_path / "usr/share/dict/american-english"
    dictionary.parent.mkdir(parents=True)
    dictionary.write_text("harvest\n")
    texts = {"pacemaker": ["plan_and_harvest", "the harvest"]}
    assert "harvest\tand_\t" in of_packages.vocabulary_lines(texts, of_packages.Dictionary(tmp_path))


def test_the_script_takes_compounds_whole_and_numbers_only_from_some_projects():
    texts = ["no-quorum-policy of pe-input-%d in totem.token, vm-%d for the user session"]
    expected = {"no-quorum-policy", "+totem.token", "+user session"}
    assert compounds_in(texts, with_numbers=False) == expected
    assert compounds_in(texts, with_numbers=True) == {*expected, "pe-input-0"}


def test_the_script_takes_the_strings_and_functions_of_a_source_but_no_comments():
    source = (
        '/* by "Marigold" */\nvoid\nLogAction(char quote) {\n  if (quote == \'"\') say("Leave %s"); // "heron"\n}\n'
    )
    assert [*texts_in_source("native.c", source)] == ["LogAction", "Leave %s"]


def test_the_script_takes_each_word_that_a_regex_can_match():
    samples = of_ha_report.samples_of(r"[Ff]ail(?:ed|ure)\s+on (?P<node>\S+)")
    assert {sample.split()[0] for sample in samples} == {"Failed", "Failure", "failed", "failure"}


def test_lines_that_differ_only_in_a_hexadecimal_id_are_examined_once(monkeypatch):
    ids = ["3F2A9C41B7", "90BD1E77AC", "1234ABCDEF", "5A5B5C5D5E", "3F2A9C41B7"]
    examined, tokens_in = [], unknown_words.tokens_in
    monkeypatch.setattr(unknown_words, "tokens_in", lambda line: examined.append(line) or tokens_in(line))
    text = published("\n".join(f"queue {each}: removed" for each in ids))
    stand_ins = re.findall(r"queue (\w{10}): removed", text)
    assert len(examined) == 1
    assert set(stand_ins).isdisjoint(ids)
    assert len(set(stand_ins)) == 4
    assert stand_ins[0] == stand_ins[4]
