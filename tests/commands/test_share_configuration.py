"""What `share` says about the configuration: in the text for the tracker, and to the user."""

import os
import re
import subprocess
import textwrap
from xml.etree import ElementTree as ET
from xml.sax.saxutils import quoteattr

import pytest

from tests.masking.outputs import run

CONFIGURATION = """\
node 1: red
node 2: blue
primitive power stonith:fence_ipmilan params password=Kx7pQ2z9 ip=192.0.2.9 pcmk_host_list="red blue" username=operator lanplus=1
primitive shop ocf:pacemaker:Dummy params state="/srv/heron shop/state" op monitor interval=10s
primitive mail ocf:pacemaker:Dummy
primitive disk ocf:pacemaker:Dummy
primitive bystander ocf:pacemaker:Dummy
group g_shop disk shop
order mail-last Mandatory: g_shop mail
property stonith-enabled=true
"""
LOG = """\
2026-05-04T10:00:00+00:00 red pacemaker-controld[9]:  notice: Result of start operation for shop on red: error
2026-05-04T10:00:01+00:00 red pacemaker-controld[9]:  notice: Result of stop operation for mail on red: error
"""
FENCING = """\
2026-05-04T10:00:02+00:00 blue pacemaker-controld[9]:  notice: Requesting fencing (reboot) of node red
2026-05-04T10:00:05+00:00 blue pacemaker-controld[9]:  notice: Peer red was terminated (reboot) by blue on behalf of pacemaker-controld.9: OK
"""


def shared(folder, files):
    """Return what is printed, and the text."""
    (folder / "in").mkdir()
    for name, text in ({"corosync.conf": "totem {\n  version: 2\n  token: 1234\n}\n"} | files).items():
        (folder / "in" / name).write_text(text)
    return run("share", folder / "in", "--keep", "café", "-o", folder), (folder / "bug-report.txt").read_text()


def loaded(statements, cib):
    cib.write_bytes(subprocess.check_output(["cibadmin", "--empty"]))
    environment = os.environ | {"CIB_file": str(cib), "HOME": str(cib.parent)}
    command = ["unshare", "--net", "crm", "--force", "configure", "load", "update", "-"]
    subprocess.run(command, input=statements, text=True, env=environment, check=True)
    return cib.read_text()


def test_the_free_text_is_replaced_and_each_failure_has_its_proof(tmp_path):
    _, text = shared(tmp_path, {"crm.txt": CONFIGURATION, "messages": LOG})
    assert "/srv/file1 rsc1/state" in text
    assert re.findall(r"primitive (\w+)", text) == ["disk", "mail", "rsc1"]
    assert "Result of start operation for rsc1" in text
    assert "Result of stop operation for mail" in text
    assert "totem.token" not in text


@pytest.mark.sweeps
@pytest.mark.commands
@pytest.mark.parametrize("has_cib", [True, False])
def test_crm_loads_the_configuration_of_a_fencing(has_cib, tmp_path):
    files = {"cib.xml": loaded(CONFIGURATION, tmp_path / "a.xml")} if has_cib else {"crm.txt": CONFIGURATION}
    _, text = shared(tmp_path, files | {"messages": LOG + FENCING})
    statements = textwrap.dedent(re.search(r"(?s)  # crm configure.*?\n\n", text)[0])
    cib = ET.fromstring(loaded(statements, tmp_path / "b.xml"))  # noqa: S314 - our own
    assert {each.get("id") for each in cib.iter("primitive")} == {"power", "rsc1", "mail", "disk"}
    assert cib.find(".//group//nvpair[@name='state']").get("value") == "/srv/file1 rsc1/state"
    assert (cib.find(".//rsc_order") is not None) == has_cib
    assert "totem.token = 1234" in text


def test_an_empty_set_of_attributes_is_left_out(tmp_path):
    cib = """<cib epoch="1"><configuration><crm_config><cluster_property_set id="options">
<nvpair id="version" name="dc-version" value="2.1.5"/></cluster_property_set></crm_config><nodes/><resources>
<primitive id="shop" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id="empty"/></primitive>
<primitive id="mail" class="ocf" provider="pacemaker" type="Dummy"><meta_attributes id-ref="empty"/>
<instance_attributes id="notes"><nvpair id="note" name="description" value="ours"/></instance_attributes></primitive>
</resources></configuration></cib>"""
    _, text = shared(tmp_path, {"cib.xml": cib, "messages": LOG})
    statements = textwrap.dedent(re.search(r"(?s)  # crm configure.*?\n(.*?)\n\n", text)[1])
    assert statements.splitlines() == ["primitive mail ocf:pacemaker:Dummy", "primitive rsc1 ocf:pacemaker:Dummy"]


@pytest.mark.commands
@pytest.mark.long
def test_crm_loads_each_value_unchanged(tmp_path):
    values = ["D:\\data\\", "a\\\\b  c", 'it\'s "a" b', "caf\u00e9 'a", "a  b"]
    primitives = "".join(
        f'<primitive id="{"shop" if number == 0 else f"r{number}"}" class="ocf" provider="pacemaker" type="Dummy">'
        f'<instance_attributes id="set{number}"><nvpair id="pair{number}" name="state" value={quoteattr(value)}/>'
        "</instance_attributes></primitive>"
        for number, value in enumerate(values)
    )
    cib = f'<cib epoch="1"><configuration><nodes/><resources><group id="all">{primitives}</group></resources></configuration></cib>'
    _, text = shared(tmp_path, {"cib.xml": cib, "messages": LOG})
    statements = textwrap.dedent(re.search(r"(?s)  # crm configure.*?\n\n", text)[0])
    copy = ET.fromstring(loaded(statements, tmp_path / "b.xml"))  # noqa: S314 - our own
    assert [pair.get("value") for pair in copy.iterfind(".//nvpair[@name='state']")] == values
