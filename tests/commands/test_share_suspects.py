"""`share` masks or lists what may be a secret, and replaces hosts wherever they are named.  All values are made up."""

import base64
import bz2
import hashlib
import json
import re
from pathlib import Path

import pytest

from ha_report.reporting.sharing.public_copy import needed_words
from tests.commands.sharing import FAILURE, everything_public, members, run, written

pytestmark = pytest.mark.bulk

LINE = "2026-05-04T10:00:00+00:00 kyoto7 {}\n"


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


def shared(*messages):
    """Share the folder `in` with a log, and return what is printed on one line."""
    written("in/messages", "".join(map(LINE.format, messages)) + FAILURE)
    done = run("share", "in")
    assert done.exit_code == 0, done.output
    return " ".join(done.output.split())


def staying(words, text):
    return [word for word in words.split() if word in text]


def test_suspects_are_masked_in_all_files():
    written("in/cib.xml", cib(primitive("proxy", "nginx", panel="marigold", configfile="/etc/heron.conf")))
    written("in/pe-input-1.bz2", bz2.compress(cib(primitive("proxy", "nginx", panel="snowdrop")).encode()))
    printed = shared("nginx[2200]: the panel refused Vq7rTz2k and marigold")
    public = everything_public() + bz2.decompress(members()["pe-input-1.bz2"]).decode()
    assert staying("marigold snowdrop Vq7rTz2k heron", public) == ["heron"]
    assert "Masked as a precaution: 3 other values" in printed
    assert "configfile=/etc/heron.conf" in printed


def test_a_long_encoded_value_gets_one_mask():
    shared(f"shop[1]: read {base64.b64encode(hashlib.shake_128().digest(3001)).decode()} today")
    assert re.search(rb"read \*{6}~[a-z]+\d+ today", members()["messages"])


def test_a_random_name_of_a_resource_or_file_stays_and_is_listed():
    written("in/cib.xml", cib(primitive("Vq7rTz2k", "Dummy")))
    written("in/b8WqZx4Tk.log", FAILURE)
    assert "may be secrets: Vq7rTz2k (cib.xml:1), b8WqZx4Tk (b8WqZx4Tk.log)" in shared().replace(") and", "),")
    assert b'id="Vq7rTz2k"' in members()["cib.xml"]


def test_a_value_on_which_the_story_rests_stays_and_is_listed():
    written("in/cib.xml", cib(primitive("proxy", "nginx", panel="terminated", other="marigold")))
    printed = shared(
        "pacemaker-controld[9]:  notice: Peer nara8 was terminated (reboot) by kyoto7 on behalf of pacemaker-controld.9: OK"
    )
    assert "may be secrets: terminated (cib.xml:1);" in printed
    assert b"was terminated" in members()["messages"]
    assert "marigold" not in everything_public()
    assert "changed the diagnosis" not in printed


def test_a_story_that_the_trials_cannot_save_gives_a_warning(monkeypatch):
    monkeypatch.setattr("ha_report.reporting.sharing.public_copy._MAX_TRIALS", 0)
    written("in/cib.xml", cib(primitive("proxy", "nginx", panel="terminated", other="marigold")))
    printed = shared(
        "pacemaker-controld[9]:  notice: Peer nara8 was terminated (reboot) by kyoto7 on behalf of pacemaker-controld.9: OK"
    )
    assert "masking possible secrets has changed the diagnosis" in printed
    assert b"terminated" not in members()["messages"]


def test_secrets_in_a_url_after_a_backslash_or_from_a_fence_agent_are_masked():
    shared(
        "shop[3]: POST https://api.example.com/dev/hook/Vq7rTz2kLm9X failed",
        r"shop[3]: refused CORP\nK7x2Qm9",
        "fence_apc[3]: DEBUG: Sent: walnutharbor",
    )
    assert staying("Vq7rTz2kLm9X K7x2Qm9 walnutharbor", everything_public()) == []


def test_the_search_for_needed_words_is_bounded_and_masks_what_it_has_not_tried():
    words, trials = [f"word{number}" for number in range(1000)], []
    assert needed_words(words, lambda masked: "word77" not in masked) == ["word77"]
    assert len(needed_words(words, trials.append)) < len(trials) < 30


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
    assert staying("mariadb mariasfiles", printed) == ["mariasfiles"]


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
    written("in/cib.xml", cib(primitive("proxy", "Dummy") + primitive("heron", "Dummy")))
    written(
        "in/crm_mon.txt",
        "Stack: corosync\nCurrent DC: kyoto7 - partition with quorum\n\nOnline: [ kyoto7 ]\n\n"
        "Full list of resources:\n\n proxy\t(ocf::heartbeat:Dummy):\tStarted kyoto7\n",
    )
    assert re.search(r"These names stay: [^.]*heron", shared())
