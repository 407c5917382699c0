"""A part of a file is not taken for the whole, and ordinary files are read as what they are."""

import hashlib
import json

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.history.last_state import is_node_up
from ha_report.incidents.present_state import present_state
from ha_report.knowledge.site import site_files
from ha_report.knowledge.toml_files import parse_toml
from tests.reading.sources import manifest, shown, write
from tests.support.cluster_data import data_of
from tests.support.outputs import printed

pytestmark = pytest.mark.bulk

STATUS = """\
Cluster name: demo
Cluster Summary:
  * Current DC: beta (version 2.1.9-49aab9983) - partition with quorum
  * Last updated: Tue Mar  3 10:30:00 2026 on beta
  * 2 nodes configured
  * 2 resource instances configured

Node List:
  * Online: [ alpha beta ]

Full List of Resources:
  * vip\t(ocf:heartbeat:IPaddr2):\t Started beta
  * web\t(ocf:heartbeat:apache):\t Stopped
"""
XML_STATUS = """\
<pacemaker-result api-version="2.30">
<nodes><node name="alpha" online="true"/><node name="beta" online="true"/></nodes>
<resources>
<clone id="c">
<resource id="web" resource_agent="lsb:web" role="Stopped" active="false"/>
<resource id="web" resource_agent="lsb:web" role="Started" active="true"><node name="beta"/></resource>
</clone>
<resource id="db" resource_agent="lsb:db" role="Stopped" active="false"/>
</resources>
</pacemaker-result>
"""
CIB = """\
<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="9" have-quorum="1" dc-uuid="2">
<configuration>
<crm_config><cluster_property_set id="o"><nvpair id="s" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="alpha"/><node id="2" uname="beta"/></nodes>
<resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
<instance_attributes id="i"><nvpair id="n" name="fake" value="VALUE"/></instance_attributes>
</primitive></resources>
<constraints>
<rsc_location id="cli-prefer-web" rsc="web" role="Started" node="beta" score="INFINITY"/>
</constraints>
</configuration>
<status>
<node_state id="1" uname="alpha" in_ccm="true" crmd="online" join="member" expected="member"/>
<node_state id="2" uname="beta" in_ccm="true" crmd="online" join="member" expected="member">
<lrm id="2"><lrm_resources><lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
<lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" call-id="5" rc-code="0" op-status="0" interval="0"/>
</lrm_resource></lrm_resources></lrm></node_state>
</status></cib>
"""
FAILED = "Mar 03 19:00:00 alpha pacemaker-controld[905]: notice: Result of start operation for web on alpha: error\n"


def beginnings(text):
    lines = text.splitlines(keepends=True)
    return ["".join(lines[:count]) for count in range(1, len(lines))]


def audited(folder):
    return CliRunner().invoke(main, ["audit", "--all", str(folder)], catch_exceptions=False).output


@pytest.mark.parametrize("status", [STATUS, XML_STATUS], ids=["text", "xml"])
def test_a_cut_status_gives_no_all_clear(tmp_path, status):
    for part in beginnings(status)[1:]:
        write(tmp_path, {"status": part})
        result = CliRunner().invoke(main, ["show", str(tmp_path)])
        assert "Nothing is down" not in result.output, part
        assert "Down now: web" not in result.output, part


def test_a_whole_status_counts_before_a_later_one_that_is_cut(tmp_path):
    write(tmp_path, {"a.txt": STATUS, "b.txt": beginnings(STATUS.replace("10:30:00", "10:30:01"))[-1]})
    text = shown(tmp_path)[1]
    assert "Down now: web" in text
    assert "b.txt is truncated" in text


def test_a_truncated_cib_shows_nothing_down_and_is_not_rehearsed(tmp_path):
    for part in beginnings(CIB)[4::2]:
        write(tmp_path, {"cib.xml": part})
        with data_of(tmp_path) as data:
            assert not present_state(data).is_down("web"), part
            assert is_node_up(data, "beta") is not False, part
        assert "Rehearsed" not in audited(tmp_path), part
    write(tmp_path, {"cib.xml": CIB})
    assert "Rehearsed" in audited(tmp_path)


def test_a_cut_cib_does_not_overrule_the_status_beside_it(tmp_path):
    stopped = CIB.replace("start", "stop")
    for part in beginnings(stopped):
        write(
            tmp_path, {"beta/cib.xml": part, "beta/crm_mon.txt": STATUS, "beta/messages": FAILED.replace("19:", "10:")}
        )
        status, text = shown(tmp_path)
        assert (status, "Down now: web" in text, "deleted" in text) == (3, True, False), part


def test_a_cib_damaged_by_masking_is_reported(tmp_path):
    damaged = CIB.replace(" epoch=", " update-******=")
    write(tmp_path, {"alpha/messages": FAILED.replace("19:", "10:")})
    write(tmp_path, {"beta/crm_mon.txt": STATUS} | {f"beta/pe-input-{number}": damaged for number in range(5)})
    status, text = shown("--all", tmp_path)
    assert (status, "Down now: web" in text) == (3, True)
    assert "line 1: masking has damaged its XML" in text
    assert "5 files could not be read to the end: beta/pe-input-0, beta/pe-input-1, beta/pe-input-2 and 2 more" in text


def test_two_node_is_read_from_what_corosync_has_loaded(tmp_path):
    dump = "quorum.provider (str) = corosync_votequorum\nruntime.members.1.status (str) = joined\n"
    for value in (0, 1):
        write(tmp_path, {"cib.xml": CIB, "corosync.dump": f"{dump}quorum.two_node (u8) = {value}\n"})
        assert ("loses quorum" in audited(tmp_path)) == (not value)


@pytest.mark.parametrize(
    ("text", "status", "differs"),
    [(STATUS, 0, False), (STATUS.replace("demo", "shop"), 0, True), (STATUS[19:], 0, True), (STATUS[110:], 3, True)],
    ids=["same", "edited", "a little shorter", "shorter"],
)
def test_a_file_that_differs_from_the_manifest_is_named_and_read(tmp_path, text, status, differs):
    content = json.loads(manifest(**{"crm_mon.txt": "ok"})["manifest.json"])
    [node] = content["nodes"]
    node["items"][0] |= {"bytes": len(STATUS), "sha256": hashlib.sha256(STATUS.encode()).hexdigest()}
    write(tmp_path, {"manifest.json": json.dumps(content, indent=1), f"{node['name']}/crm_mon.txt": text})
    code, output = shown(tmp_path)
    assert (code, "Files that differ from manifest.json" in output) == (status, differs)
    assert "Down now: web" in output


def test_an_edited_file_that_shows_neither_history_nor_state_is_named_only_in_the_full_report(tmp_path):
    content = json.loads(manifest(**{"disks.txt": "ok", "crm_mon.txt": "ok"})["manifest.json"])
    [node] = content["nodes"]
    files = {"disks.txt": "tmpfs /run tmpfs rw 0 0\n", "crm_mon.txt": STATUS}
    for item in (item for item in node["items"] if item["name"] in files):
        text = files[item["name"]].replace("tmpfs rw", "tmpfs ro")
        item |= {"bytes": len(text), "sha256": hashlib.sha256(text.encode()).hexdigest()}
    write(tmp_path, {f"{node['name']}/{name}": text for name, text in files.items()})
    write(tmp_path, {"manifest.json": json.dumps(content, indent=1)})
    assert "Files that differ" not in printed("show", tmp_path)
    assert "Files that differ" in printed("show", "--all", tmp_path)


def test_the_configuration_of_pcs_below_a_status_does_not_replace_it(tmp_path):
    configuration = "\n$ pcs config\nCluster Name: demo\nCorosync Nodes:\n alpha beta\nPacemaker Nodes:\n alpha beta\n"
    write(tmp_path, {"terminal.txt": STATUS + configuration})
    assert "Down now: web" in shown(tmp_path)[1]


def test_a_configuration_alone_is_data_of_a_cluster(tmp_path):
    write(tmp_path, {"crm.txt": "node 1: alpha\nprimitive web apache op monitor interval=10s\n"})
    assert "The files show the configuration, but not what runs" in shown(tmp_path)[1]


@pytest.mark.parametrize("words", ["Logs begin at {}, end at {}", "Journal begins at {}, ends at {}"])
@pytest.mark.parametrize(("zone", "shown_as"), [("JST", "UTC+09:00"), ("-03", "UTC-03:00")])
def test_the_head_of_a_journal_gives_year_and_zone(tmp_path, words, zone, shown_as):
    head = words.format(f"Sun 2019-03-03 18:55:00 {zone}", f"Sun 2019-03-03 19:01:00 {zone}")
    write(tmp_path, {"journal.log": f"-- {head}. --\n{FAILED}"})
    assert f"2019-03-03 19:00:00 {shown_as}" in shown(tmp_path)[1]


def test_a_known_message_is_explained_beside_another_finding(tmp_path):
    messages = (
        "Resource start-up disabled since no STONITH resources have been defined",
        "Either configure some or disable STONITH with the stonith-enabled option",
        "NOTE: Clusters with shared data need STONITH to ensure data integrity",
        "Couldn't expand data_promote_0",
    )
    write(tmp_path, {"messages": "".join(f"Mar  3 10:00:00 beta pengine[904]: error: {text}\n" for text in messages)})
    text = shown(tmp_path)[1]
    assert "no fence device is configured" in text
    assert "does not know what these messages mean" not in text


@pytest.mark.parametrize(
    ("value", "encoding", "declared"),
    [
        (value, encoding, declared)
        for value, encoding, name in (
            ("本番データベース", "cp932", "Shift_JIS"),
            ("本番環境", "cp932", "Windows-31J"),
            ("Größe", "cp1252", "windows-1252"),
            ("café", "cp1252", "ISO-8859-1"),
        )
        for declared in (None, "UTF-8", name)
    ],
)
def test_a_cib_is_read_in_the_encoding_that_an_editor_gave_it(tmp_path, value, encoding, declared):
    head = f'<?xml version="1.0" encoding="{declared}"?>\n' if declared else ""
    (tmp_path / "cib.xml").write_bytes((head + CIB.replace("VALUE", value)).encode(encoding))
    with data_of(tmp_path) as data:
        assert data.inputs[0].skipped is None
        assert data.snapshots[0].parameters == {"web": {"fake": value}}


def test_a_file_of_knowledge_with_another_ending_is_used_or_named(tmp_path):
    write(tmp_path, {"a.TOML": "", "b.toml.txt": "", "c.toml.disabled": ""})
    files, problems = site_files([tmp_path])
    assert [name for name, _ in files] == [str(tmp_path / "a.TOML")]
    assert problems == [f"{tmp_path}/b.toml.txt: its name does not end in .toml; the file is not used"]


def test_an_invisible_character_in_toml_is_named():
    with pytest.raises(ValueError, match=r"U\+00A0 NO-BREAK SPACE \(at line 2, column 4\)"):
        parse_toml('a = 1\r\nb =\u00a0"x"\r\n')


@pytest.mark.parametrize(
    ("time", "words"), [("10:29:00", "begin only at 10:29:00"), ("10:00:00", "break off at 10:00:00")]
)
def test_logs_that_miss_a_failure_are_not_called_truncated(tmp_path, time, words):
    failure = (
        "\nFailed Resource Actions:\n  * web start on alpha returned 'error' at Tue Mar  3 10:20:00 2026 after 1.2s\n"
    )
    log = f"2026-03-03T{time}+00:00 alpha pacemaker-controld[905]: notice: State transition S_IDLE -> S_POLICY_ENGINE\n"
    write(tmp_path, {"alpha/crm_mon.txt": STATUS + failure, "alpha/messages": log})
    assert f"They {words}, so the lines" in shown("--all", tmp_path)[1]


def test_a_preference_is_not_said_to_keep_a_resource_from_starting(tmp_path):
    write(tmp_path, {"cib.xml": CIB})
    text = shown("--all", tmp_path)[1]
    assert "Until someone removes cli-prefer-web, web moves back there" in text
    assert "is not started" not in text


@pytest.mark.parametrize(
    ("rest", "is_known"), [("", False), ("Full list of resources:", False), ("No resources", True)]
)
def test_a_status_that_ends_before_its_resources_does_not_show_that_nothing_is_down(tmp_path, rest, is_known):
    status = f"Stack: corosync\nCurrent DC: red - partition with quorum\n\nOnline: [ red blue ]\n\n{rest}\n"
    _, text = shown(write(tmp_path, {"status.txt": status}))
    assert ("Nothing is down" in text, "Current state not known" in text) == (is_known, not is_known)


def test_truncated_files_share_a_note(tmp_path):
    cut = {f"{n}.txt": beginnings(STATUS.replace("10:30:00", f"10:30:0{n}"))[-1] for n in (1, 2)}
    write(tmp_path, {"a.txt": STATUS, **cut})
    assert "1.txt and 2.txt are truncated" in shown(tmp_path)[1]
