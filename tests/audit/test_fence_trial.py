"""A trial of a fence device only reads, and runs the agent as the cluster would.

The agents are fence_dummy and stand-ins, so no device is contacted.
"""

import json
import os
import shutil
import subprocess
import sys
import xml.etree.ElementTree as ET
from pathlib import Path
from xml.sax.saxutils import quoteattr

import pytest

from collectors import fence_trial
from collectors.fence_parameters import HARMLESS_AGENTS, is_left_out, runs_a_program, safe_value_regex
from collectors.node.ssh import Access
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

DUMMY = Path("/usr/sbin/fence_dummy")
FENCER = Path("/usr/lib/pacemaker/pacemaker-fenced")
ASK = """
import json, sys
from collectors import fence_trial
from collectors.node.ssh import Access
print(json.dumps(fence_trial.ask(Access(), None, "st", "fence_dummy", "node01", **json.loads(sys.argv[1]))))
"""
RECORDING = 'cat >"$FOLDER/input"; env >"$FOLDER/environment"; echo "Status: ON"'


def on_a_node(test):
    is_possible = DUMMY.exists() and FENCER.exists() and os.geteuid() == 0
    return pytest.mark.commands(
        pytest.mark.skipif(not is_possible, reason="needs root, Pacemaker and fence-agents")(test)
    )


def write_cib(folder, parameters):
    pairs = "".join(
        f'<nvpair id="{name}" name="{name}" value={quoteattr(value)}/>' for name, value in parameters.items()
    )
    (folder / "cib.xml").write_text(
        '<cib validate-with="pacemaker-3.0" epoch="1" num_updates="0" admin_epoch="0"><configuration><crm_config/><nodes/>'
        f'<resources><primitive id="st" class="stonith" type="fence_dummy"><instance_attributes id="p">{pairs}'
        "</instance_attributes></primitive></resources><constraints/></configuration><status/></cib>"
    )
    return str(folder / "cib.xml")


def tried(folder, parameters, *, agent=RECORDING, before="", **question):
    """Return the answer of a stand-in for the agent, in namespaces whose /etc/default is that of `folder`."""
    (folder / "default").mkdir(exist_ok=True)
    (folder / "agent").write_text(f"#!/bin/sh\nFOLDER={folder}\n{agent}\n")
    (folder / "agent").chmod(0o755)
    script = (
        f'mount --bind {folder}/agent {DUMMY} && mount --bind {folder}/default /etc/default || exit\n{before}\n"$@"'
    )
    question = json.dumps({"plug": "1", "parameters": list(parameters)} | question)
    command = [
        "unshare",
        "--mount-proc",
        "--pid",
        "--fork",
        "sh",
        "-c",
        script,
        "sh",
        sys.executable,
        "-c",
        ASK,
        question,
    ]
    environment = os.environ | {"CIB_file": write_cib(folder, parameters), "OF_THE_CALLER": "1"}
    return tuple(json.loads(subprocess.check_output(command, env=environment, cwd=ROOT)))


def lines_of(path):
    return path.read_text().splitlines()


def process(program, *, prefix=""):
    """Return the lines that leave a program running, with a proxy in its environment."""
    return (
        f"https_proxy=http://running:3128 PCMK_service=pacemakerd {prefix} {program} 60 >/dev/null &\n"
        "until grep -q pacemaker-fence /proc/$!/comm; do sleep .02; done"
    )


@pytest.mark.parametrize(
    ("agent", "name", "words"),
    [
        ("fence_site", "ip", "status action of fence_site"),
        ("fence_gce", "runonfail", "runonfail names a program"),
        ("fence_gce", "runonwarn", "runonwarn names a program"),
        ("fence_ipmilan", "password-script", "password-script names a program"),
        ("fence_ipmilan", "ipmitool_path", "ipmitool_path names a program"),
        ("fence_apc_snmp", "snmp_priv_passwd_script", "snmp_priv_passwd_script names a program"),
        ("fence_rhevm", "cookie_file", "its parameter cookie_file is harmless"),
        ("fence_aws", "of_a_later_version", "its parameter of_a_later_version is harmless"),
    ],
)
def test_a_device_with_anything_that_is_not_known_to_be_harmless_is_not_tried(agent, name, words, monkeypatch):
    monkeypatch.setattr(fence_trial, "Conversation", None)  # so that no agent runs, whatever is decided
    status, why = fence_trial.ask(Access(), None, "st", agent, "node01", plug="1", parameters=["port", name])
    assert status is None
    assert words in why


@on_a_node
@pytest.mark.long
def test_each_parameter_of_the_installed_agents_has_been_judged():
    """The cloud agents are left out, as even their meta-data needs their vendors' libraries."""
    agents = HARMLESS_AGENTS - {"fence_aws", "fence_gce", "fence_azure_arm"}
    names = {
        parameter.get("name")
        for agent in agents
        if (path := shutil.which(agent, path="/usr/sbin"))
        for parameter in ET.fromstring(subprocess.check_output([path, "-o", "metadata"])).iter("parameter")  # noqa: S314
    }
    judged = {name for name in names if safe_value_regex("", name) or is_left_out(name) or runs_a_program(name)}
    assert len(judged) > 70
    assert names - judged <= {"help", "version", "use_cookies", "cookie_file"}


@on_a_node
def test_a_real_agent_only_reports_the_state_whatever_action_the_configuration_names(tmp_path, monkeypatch):
    power = tmp_path / "power"
    power.write_text("on")
    parameters = {"status_file": str(power), "action": "off", "pcmk_status_action": "off", "debug_file": f"{power}.log"}
    monkeypatch.setenv("CIB_file", write_cib(tmp_path, parameters))
    answer = fence_trial.ask(Access(), None, "st", "fence_dummy", "node01", plug="1", parameters=parameters)
    assert (answer, power.read_text()) == ((fence_trial.ON, "Status: ON"), "on")
    assert not Path(f"{power}.log").exists()


@on_a_node
def test_usual_values_reach_the_agent_unchanged(tmp_path):
    parameters = {
        "ip": "[fd00::7]",
        "username": "SHOP\\fence@vsphere.local",
        "password": "a b;$(c) '\"*",
        "ssl-insecure": "1",
        "devices": "/dev/disk/by-id/scsi-36001, /dev/disk/by-path/ip-10.0.0.1:3260-lun-0",
        "ssh_options": "-c aes128-ctr -oKexAlgorithms=+diffie-hellman-group1-sha1",
    }
    assert tried(tmp_path, parameters | {"port": "dynamic", "delay": "9"}) == (0, "Status: ON")
    passed = [f"{name}={value}" for name, value in parameters.items()]
    assert lines_of(tmp_path / "input") == ["nodename=node01", "port=1", *passed, "action=status"]


@on_a_node
@pytest.mark.parametrize(
    ("parameters", "passed"),
    [
        ({"plug": "7"}, ["plug=7"]),
        ({"pcmk_host_argument": "none"}, []),
        ({"pcmk_host_argument": "ip", "ip": "dynamic"}, ["ip=1"]),
    ],
)
def test_the_plug_is_passed_as_the_fencer_does(parameters, passed, tmp_path):
    tried(tmp_path, parameters)
    assert lines_of(tmp_path / "input")[1:-1] == passed


@on_a_node
@pytest.mark.parametrize(
    ("parameters", "plug", "name"),
    [
        ({"ip": "bmc chassis power off"}, "1", "ip"),
        ({"username": "-oProxyCommand=true"}, "1", "username"),
        ({"ssh_options": "-4 -o ProxyCommand=true"}, "1", "ssh_options"),
        ({"devices": "/dev/sdb message node01 off"}, "1", "devices"),
        ({"password": "a\naction=off"}, "1", "password"),
        ({"type": "recorder"}, "1", "type"),
        ({"pcmk_host_argument": "runonfail"}, "1", "pcmk_host_argument"),
        ({}, "vm1;reboot", "port"),
    ],
)
def test_a_value_that_could_become_a_command_keeps_the_agent_from_running(parameters, plug, name, tmp_path):
    status, why = tried(tmp_path, parameters, plug=plug)
    assert (status, (tmp_path / "input").exists()) == (None, False)
    assert f"the value of its parameter {name} is" in why


@on_a_node
def test_without_a_fencer_the_environment_comes_from_the_files_of_its_unit_which_are_not_run(tmp_path):
    (tmp_path / "default").mkdir()
    (tmp_path / "default/pacemaker").write_text(f"# A=1\nhttps_proxy='http://proxy:3128'\nB=$(touch {tmp_path}/ran)")
    (tmp_path / "default/sbd").write_text('SBD_DEVICE=/dev/old\n SBD_DEVICE="/dev/sdb;/dev/sdc" \n')
    tried(tmp_path, {})
    environment = lines_of(tmp_path / "environment")
    expected = {"https_proxy=http://proxy:3128", "SBD_DEVICE=/dev/sdb;/dev/sdc", "PCMK_service=pacemaker-fenced"}
    assert expected <= set(environment)
    assert not {"A=1", "OF_THE_CALLER=1"} & set(environment)
    assert not (tmp_path / "ran").exists()


@on_a_node
@pytest.mark.parametrize(
    ("program", "prefix", "is_taken"),
    [(FENCER, "", True), (FENCER, "setpriv --reuid=65534", False), ("{}/pacemaker-fenced", "", False)],
    ids=["the fencer", "of another account", "another program"],
)
def test_the_environment_is_that_of_the_running_fencer_and_of_no_other_process(program, prefix, is_taken, tmp_path):
    shutil.copy(shutil.which("sleep"), tmp_path / "pacemaker-fenced")
    replace = f"mount --bind {tmp_path}/pacemaker-fenced {FENCER} || exit\n"
    tried(tmp_path, {}, before=replace + process(str(program).format(tmp_path), prefix=prefix))
    environment = lines_of(tmp_path / "environment")
    assert ("https_proxy=http://running:3128" in environment) == is_taken
    assert "PCMK_service=pacemaker-fenced" in environment


@on_a_node
def test_an_agent_s_message_shows_no_password_of_the_device_or_the_proxy(tmp_path):
    (tmp_path / "default").mkdir()
    (tmp_path / "default/pacemaker").write_text("https_proxy=http://me:plugh@proxy:3128\n")
    answer = tried(tmp_path, {"passwd": "xy*zzy"}, agent='echo "$(grep passwd) refused by $https_proxy"; exit 1')
    assert answer == (1, "passwd=****** refused by http://me:******@proxy:3128")


@on_a_node
@pytest.mark.long
def test_a_silent_device_has_failed_only_if_the_cluster_would_have_given_up(tmp_path, monkeypatch):
    assert tried(tmp_path, {}, agent="sleep 600", timeout_s=2) == (1, "no answer within 2 s")
    monkeypatch.setitem(globals(), "ASK", ASK.replace("print(", "fence_trial._LONGEST_WAIT_S = 2\nprint("))
    status, why = tried(tmp_path, {}, agent="sleep 600", timeout_s=900)
    assert (status, why) == (None, "ha-report gave up after 2 s, but the cluster would wait 900 s")


@on_a_node
def test_a_parameter_that_cannot_be_read_keeps_the_agent_from_running(tmp_path):
    answer = tried(tmp_path, {"ip": "192.0.2.9"}, before='rm "$CIB_file"')
    assert answer == (None, "its parameter ip could not be read from the CIB")
    assert not (tmp_path / "input").exists()


@on_a_node
def test_only_root_runs_the_agent(tmp_path):
    as_nobody = 'set -- unshare --map-user=65534 "$@"'
    assert tried(tmp_path, {}, before=as_nobody) == (None, "only root can run the agent as the cluster does")
    assert not (tmp_path / "input").exists()
