"""`share` keeps only the words of the software, and replaces hosts wherever they are named.  All values are made up."""

import bz2
import json
import re
from pathlib import Path

import pytest

from ha_report.cluster.service_names import matches_program_name, service_names
from ha_report.reading.read_sources import read_cluster_data
from tests.commands.sharing import FAILURE, everything_public, members, run, written

pytestmark = pytest.mark.bulk

LINE = "2026-05-04T10:00:00+00:00 kyoto7 {}\n"
SITE_ROW = """
[[symptom]]
id = "no-marigold"
agents = ["ocf:heartbeat:nginx"]
anchors = ["no marigold"]
regex = "no marigold left"
confidence = "certain"
title = "the supply has run out"
cause = "It needs more."
remedy = ["Order more."]
examples = ["ERROR: heron has no marigold left"]
"""


@pytest.fixture(autouse=True)
def _in_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def primitive(name, agent, **parameters):
    pairs = "".join(
        f'<nvpair id="{name}-instance_attributes-{key}" name="{key}" value="{value}"/>'
        for key, value in parameters.items()
    )
    return f'<primitive id="{name}" class="ocf" provider="heartbeat" type="{agent}"><instance_attributes id="{name}-set">{pairs}</instance_attributes></primitive>'


def cib(resources, status=""):
    return f'<cib epoch="1"><configuration><nodes><node id="1" uname="kyoto7"/></nodes><resources>{resources}</resources></configuration><status>{status}</status></cib>'


def shared(*messages, options=()):
    """Share the folder `in` with a log, and return what is printed on one line."""
    written("in/messages", "".join(map(LINE.format, messages)) + FAILURE)
    done = run("share", "in", "--force", *options)
    assert done.exit_code == 0, done.output
    return " ".join(done.output.split())


def staying(words, text):
    return [word for word in words.split() if word in text]


def stand_ins():
    return json.loads(Path("bug-report.map.json").read_text())["stand_ins"]


def test_an_unknown_word_has_one_stand_in_in_all_files_their_names_and_the_reports():
    resource = primitive("vip_marigold", "nginx", panel="snowdrop", configfile="/srv/foxglove/heron.conf")
    written("in/cib.xml", cib(resource))
    written("in/marigold/pe-input-1.bz2", bz2.compress(cib(resource).encode()))
    shared("nginx[2200]: Marigold refused snowdrop in /srv/foxglove/heron.conf")
    files = members()
    assert staying("arigold snowdrop foxglove heron", everything_public()) == []
    assert bz2.decompress(files["rsc1/pe-input-1.bz2"]) == files["cib.xml"]
    assert b'id="vip_rsc1"' in files["cib.xml"]
    word = stand_ins()["snowdrop"]
    assert f"Rsc1 refused {word} in /srv/dir1/file1.conf".encode() in files["messages"]


def test_a_resource_keeps_its_programs_and_does_not_get_those_of_another():
    written("in/cib.xml", cib(primitive("marigold", "Dummy") + primitive("snowdrop", "Dummy")))
    shared("marigoldd[7]: started", "snowdrop[8]: started")
    with read_cluster_data(["bug-report.tar.gz"], None, lambda _: None) as (data, _):
        names = service_names(data, stand_ins()["marigold"], None)
    assert [matches_program_name(stand_ins()[program], names) for program in ("marigoldd", "snowdrop")] == [True, False]


@pytest.mark.parametrize(("options", "stays"), [((), True), (("--hide", "portal"), False)])
def test_the_program_of_a_resource_keeps_its_name_if_the_resource_does(options, stays):
    written("in/cib.xml", cib(primitive("svc_portal", "Dummy") + primitive("snowdrop_web", "Dummy")))
    shared("portald[7]: started", "snowdrop_webd[8]: started", options=options)
    assert (b"portald[7]" in members()["messages"]) is stays
    assert b"snowdrop" not in members()["messages"]


def test_a_login_that_is_also_a_word_of_the_software_is_replaced():
    shared("sshd[6]: Accepted publickey for mark from 192.0.2.7 port 5022 ssh2", "logger[7]: mark was here")
    assert b"mark" not in members()["messages"]


def test_a_word_is_kept_on_purpose_but_a_secret_is_not():
    keep = ["--keep", "MARIGOLD", "--keep", "kyoto7", "--keep", "snowdrop", "--keep", "foxglove"]
    printed = shared("nginx[2200]: Marigold sent password=snowdrop to heron", options=keep)
    assert b"kyoto7 nginx[2200]: Marigold sent password=****** to word" in members()["messages"]
    assert '--keep changed nothing for "foxglove"' in printed
    assert "Marigold" not in stand_ins()


def test_a_word_cannot_be_both_kept_and_hidden():
    result = run("share", written("messages", FAILURE), "--keep", "Heron", "--hide", "heron")
    assert (result.exit_code, "both --keep and --hide" in result.stderr) == (2, True)


def test_the_user_learns_which_quoted_words_were_replaced():
    written("in/messages", FAILURE.replace("licence", "marigold"))
    printed = " ".join(run("share", "in").output.split())
    assert (
        "were replaced: marigold (word1). To keep one that is not private, run share again with --force --keep marigold"
        in printed
    )
    assert "marigold" not in everything_public()


def test_a_word_on_which_the_cause_rests_is_named_but_not_kept_unasked():
    written("site/quota.toml", SITE_ROW)
    written("in/cib.xml", cib(primitive("proxy", "nginx")))
    written(
        "in/messages",
        FAILURE.replace("nginx[", "nginx(proxy)[").replace("licence has expired", "ERROR: heron has no marigold left"),
    )
    printed = " ".join(run("share", "in", "--knowledge", "site").output.split())
    assert "another cause, because marigold had to be replaced" in printed
    assert "marigold" not in everything_public()
    assert "another cause" not in run("share", "in", "--knowledge", "site", "--force", "--keep", "marigold").output


def test_secrets_in_a_url_after_a_backslash_or_from_a_fence_agent_are_masked():
    shared(
        "shop[3]: POST https://api.example.com/dev/hook/Vq7rTz2kLm9X failed",
        r"shop[3]: refused CORP\nK7x2Qm9",
        "fence_apc[3]: DEBUG: Sent: walnutharbor",
    )
    assert staying("Vq7rTz2kLm9X K7x2Qm9 walnutharbor", everything_public()) == []


def test_hosts_of_corosync_and_of_logged_changes_are_replaced():
    written(
        "in/corosync.conf",
        "totem {\n interface {\n  member {\n   memberaddr: osprey\n  }\n }\n}\nquorum {\n device {\n  net {\n   host: falcon\n  }\n }\n}\nnodelist {\n node { ring1_addr: plover }\n}\n",
    )
    change = "pacemaker-based[9]: info: +  /cib/configuration/resources/primitive[@id='f']/instance_attributes[@id='s']/nvpair[@id='{}']:  @value={}"
    sudo = "sudo[9]: root : TTY=pts/0 ; PWD=/ ; USER=root ; COMMAND=/usr/sbin/{}"
    shared(
        change.format("f-instance_attributes-ipaddr", "magpie"),
        change.format("f-meta_attributes-remote-node", "curlew"),
        sudo.format("pcs stonith update f ip=dunlin"),
        sudo.format("crm resource param f set hostname avocet"),
        sudo.format("crm_resource -r f -v petrel -p server"),
    )
    assert staying("osprey falcon plover magpie curlew dunlin avocet petrel", everything_public()) == []


def test_a_mapped_address_gets_the_pseudonym_of_its_ipv4_address():
    shared(
        "qnetd[5]: clients ::ffff:198.51.100.77:50122 and [0:0:0:0:0:ffff:198.51.100.77]:80 and 2001:db8:77::5:50122"
    )
    address = json.loads(Path("bug-report.map.json").read_text())["addresses"]["198.51.100.77"]
    assert f"::ffff:{address}:50122 and [0:0:0:0:0:ffff:{address}]:80".encode() in members()["messages"]
    assert b"db8:77:" not in members()["messages"]


def test_the_map_has_a_resource_whose_name_runs_into_its_address():
    written("in/cib.xml", cib(primitive("r192.168.7.64", "IPaddr2", ip="192.168.7.64") + primitive("heron", "Dummy")))
    shared()
    resources = json.loads(Path("bug-report.map.json").read_text())["resources"]
    assert list(resources) == ["r192.168.7.64"]
    assert f'<primitive id="{resources["r192.168.7.64"]}"'.encode() in members()["cib.xml"]
    assert "168.7.64" not in everything_public()


def test_a_resource_goes_from_all_phrases_but_not_from_the_name_of_its_agent():
    written("in/cib.xml", cib(primitive("partner", "Dummy") + primitive("az", "azure-events-az")))
    shared("pacemaker-schedulerd[949]:  warning: partner cannot run on kyoto7")
    assert f"{stand_ins()['partner']} cannot run".encode() in members()["messages"]
    assert b'type="azure-events-az"' in members()["cib.xml"]


def test_the_nodes_of_a_container_bundle_keep_its_name():
    bundle = '<bundle id="cache"><podman image="redis" replicas="1"/></bundle>'
    written("in/cib.xml", cib(bundle, '<node_state id="cache-0" uname="cache-0" remote_node="true"/>'))
    run("redact", "--anonymize", "in", "copy")
    shared()
    for text in (members()["cib.xml"].decode(), Path("copy/cib.xml").read_text()):
        assert staying('uname="cache-0" kyoto7', text) == ['uname="cache-0"']


def test_a_login_inside_a_well_known_word_gives_no_warning():
    printed = shared(
        "sshd[6]: Accepted publickey for maria from 192.0.2.7 port 5022 ssh2", "shop[1]: libmariadb3 for mariasfiles"
    )
    assert staying("mariadb mariasfiles", printed) == []
    assert b"mariasfiles" not in members()["messages"]


def test_redact_masks_misspelt_referenced_and_embedded_passwords():
    own = primitive(
        "a",
        "x",
        pasword="marigold",  # noqa: S106 - made up
        panel="snowdrop",
        trap_options="-A foxglove",
        password_script="/bin/echo bluebell",  # noqa: S106 - made up
        passed="heron",
    )
    reference = '<primitive id="b"><instance_attributes id="s"><nvpair id-ref="a-instance_attributes-panel" name="passwd"/></instance_attributes></primitive>'
    run("redact", written("cib.xml", cib(reference + own)), "copy.xml")
    assert staying("marigold snowdrop foxglove bluebell heron", Path("copy.xml").read_text()) == ["heron"]


def test_a_list_of_arguments_keeps_its_commas():
    shared("shop[3]: argv=['fence_ipmilan', '-p', 'marigold']")
    assert re.search(rb"'-p', '\*{6}[~\w]*'\]", members()["messages"])


def test_the_names_that_stay_include_those_that_only_the_configuration_has():
    written("in/cib.xml", cib(primitive("proxy", "Dummy") + primitive("backup", "Dummy")))
    written(
        "in/crm_mon.txt",
        "Stack: corosync\nCurrent DC: kyoto7 - partition with quorum\n\nOnline: [ kyoto7 ]\n\n"
        "Full list of resources:\n\n proxy\t(ocf::heartbeat:Dummy):\tStarted kyoto7\n",
    )
    assert re.search(r"These names stay[^.]*backup", shared())


def test_logins_of_the_softwares_own_words_go_in_commands_and_dicts():
    shared("job[7]: smbclient -U 'svc_mon%Vq7rTz2k'", "job[7]: {'user': 'mon'}", "job[7]: mysql -umon; crm_mon -1")
    public = everything_public(Path())
    assert [text for text in ("svc_mon", "'mon'", "-umon") if text in public] == []
    assert re.search(r"mysql -uuser\d; crm_mon -1", public)


def test_a_name_of_known_words_is_replaced_whole_unless_it_is_kept():
    lines = "shop[7]: backend sap-prod-db is not reachable", "shop[7]: backend us-east-02 is not reachable"
    shared(*lines)
    assert staying("sap-prod us-east", everything_public()) == []
    assert "changed nothing" not in shared(*lines, options=["--keep", "SAP-prod-db"])
    assert staying("sap-prod-db us-east", everything_public()) == ["sap-prod-db"]


def test_the_score_of_a_resource_that_is_called_after_its_agent_keeps_its_name():
    written("in/cib.xml", cib(primitive("galera", "galera")))
    shared("pacemaker-attrd[93]:  notice: Setting master-galera[kyoto7]: (unset) -> 100")
    assert b"Setting master-galera[host1]" in members()["messages"]
