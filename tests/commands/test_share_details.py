"""The text of `share` has what a maintainer asks for next."""

import re
from pathlib import Path

import pytest

from tests.commands.sharing import run, written
from tests.masking.replay.cibs import TIME, cib, history, primitive, result

pytestmark = pytest.mark.bulk

AT = "2026-05-04T10:00:00+00:00 kyoto7"
VIP = primitive("vip", "ocf:heartbeat:IPaddr2", ip="192.0.2.7", nic="eth9")
FAILED = history("vip", result("vip", rc=6), agent="ocf:heartbeat:IPaddr2")
LOG = f"""\
{AT} IPaddr2(vip)[70]: INFO: checking the interface
{AT} IPaddr2(other)[71]: INFO: about something else
{AT} IPaddr2(vip)[70]: ERROR: Invalid interface name [eth9]: Device "eth9" does not exist.
{AT} IPaddr2(vip)[70]: ERROR: [findif] failed
{AT} pacemaker-controld[9]:  notice: Result of start operation for vip on kyoto7: not configured
{AT} pacemaker-schedulerd[8]:  notice: Calculated transition 4, saving inputs in /var/lib/pacemaker/pengine/pe-input-2.bz2
"""
FILES = {
    "kyoto7/messages": LOG,
    "kyoto7/cib.xml": cib(VIP, history=FAILED).replace(f' execution-date="{TIME}"', ""),
    "kyoto7/pengine/pe-input-1": cib(VIP, time=TIME - 1),
    "kyoto7/pengine/pe-input-2": cib(VIP, history=FAILED),
    "kyoto7/pengine/pe-input-3": cib(VIP, history=FAILED, time=TIME + 60),
    "kyoto7/sysinfo.txt": "Platform: Linux\nKernel release: 6.1.0\nresource-agents 1:4.12.0-2 - Debian amd64\n",
    "kyoto7/ip_addr.txt": (
        "2: eth0: <BROADCAST,UP,LOWER_UP> mtu 1500 state UP\n    inet 192.0.2.1/24 scope global eth0\n"
        "3: eth1: <BROADCAST> mtu 1500 state DOWN\n"
    ),
    "kyoto7/ip_route.txt": "192.0.2.0/24 dev eth0 proto kernel scope link src 192.0.2.1\n",
}


@pytest.fixture(autouse=True)
def _in_an_empty_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def shared(changes=None, *options):
    """Return what is printed, and the text; a change to None leaves a file out."""
    for name, text in (FILES | (changes or {})).items():
        if text is not None:
            written(f"in/{name}", text)
    return run("share", "in", "--logs=none", *options).stdout, Path("bug-report.txt").read_text()


def section(text, title):
    return " ".join(re.search(rf"(?s)\n\n{title}[^\n]*\n(.*?)\n\n", text)[1].split())


def test_the_author_of_an_agent_gets_its_lines_the_network_and_the_deciding_input():
    printed, text = shared()
    assert text.startswith("Subject: IPaddr2: start fails with rc 6 (resource-agents 4.12.0)\n")
    assert re.findall(r"(?:INFO|ERROR): (\S+)", section(text, "The agent's log")) == ["checking", "Invalid", "[findif]"]
    assert re.fullmatch(r"# ip -o addr eth0 inet \S+/24 eth1 DOWN # ip route \S+ dev eth0 .*", section(text, "Network"))
    assert "can restart vip: crm" in section(text, "Trace")
    assert section(text, "Scheduler") == (
        "The DC was host1. To replay the decision of 10:00:00: tar xzf bug-report.tar.gz"
        " crm_simulate -S -x bug-report/host1/pengine/pe-input-2"
    )
    assert "This looks like a configuration mistake, not a bug." in printed


def test_a_timeout_is_not_called_a_mistake_and_its_trace_is_named():
    log = f"{AT} pacemaker-controld[9]:  error: Result of start operation for vip on kyoto7: Timed Out\n"
    inputs = {name: None for name in FILES if "pengine" in name}
    trace = "kyoto7/trace_ra/IPaddr2/vip.start.2026-05-04.09:59:59"
    printed, text = shared(inputs | {"kyoto7/messages": log, "kyoto7/cib.xml": cib(VIP), trace: "+ ip addr add\n"})
    assert text.startswith("Subject: IPaddr2: start times out (resource-agents 4.12.0)\n")
    assert section(text, "Trace") == trace.replace("kyoto7", "host1")
    assert "mistake" not in printed


def test_tracing_a_monitor_with_crm_restarts_nothing():
    log = f"{AT} pacemaker-controld[9]:  notice: Result of monitor operation for vip on kyoto7: error | call=7 key=vip_monitor_10000 rc=1\n"
    files = dict.fromkeys(FILES) | {"kyoto7/messages": log, "crm.txt": "primitive vip IPaddr2 params ip=192.0.2.7\n"}
    assert section(shared(files)[1], "Trace").endswith("This switches it on: crm resource trace vip monitor")


def test_a_missing_input_is_named_and_the_collected_cib_takes_its_place():
    _, text = shared({name: None for name in FILES if "pengine" in name})
    assert section(text, "Scheduler") == (
        "The DC was host1. The archive lacks the scheduler's first input after the fault, pe-input-2. To run the scheduler on the"
        " CIB that was collected: tar xzf bug-report.tar.gz crm_simulate -S -x bug-report/host1/cib.xml"
    )


def test_the_version_of_the_stock_agents_is_given_whatever_failed():
    log = f"{AT} pacemaker-controld[9]:  notice: Result of start operation for shop on kyoto7: error\n"
    files = dict.fromkeys(FILES) | {"kyoto7/messages": log, "kyoto7/sysinfo.txt": FILES["kyoto7/sysinfo.txt"]}
    assert "resource-agents 1:4.12.0-2" in section(shared(files)[1], "Versions")


def test_a_deleted_resource_keeps_its_name_and_its_configuration_of_the_time():
    files = {name: text.replace("vip", "reports") for name, text in FILES.items() if not name.endswith("-3")}
    files["kyoto7/messages"] += f"{AT} runuser[5]: pam_unix(runuser:session): session closed for user reports\n"
    files["kyoto7/cib.xml"] = cib(primitive("shop"), time=TIME + 600).replace('epoch="5"', 'epoch="6"')
    configuration = section(shared(dict.fromkeys(FILES) | files, "--incident", "1")[1], "Configuration")
    assert "As in host1/pengine/pe-input-2; the latest configuration differs." in configuration
    assert re.search(r"primitive reports IPaddr2 .* nic=eth9", configuration)


def test_the_text_warns_if_the_pseudonyms_cannot_keep_the_order_of_nodes():
    text = cib(primitive("app"), nodes=("master", "server.acme-corp.com"))  # both are common words
    _, text = shared(dict.fromkeys(FILES) | {"pe-input-1": text})
    assert "crm_simulate may break a tie differently" in section(text, "Scheduler")
