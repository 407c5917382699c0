"""Remote and guest nodes are collected; a quorum server and booth's peers are offered."""

import pytest

from collectors import remote_guest_and_quorum_hosts
from tests.collectors.collecting import nodes_of

REMOTE = 'class="ocf" provider="pacemaker" type="remote"'
CIB = f"""<cib><nodes><node id="1" uname="node01"/></nodes><resources>
<primitive id="refused" {REMOTE}/>
<primitive {REMOTE} id="unlisted"><instance_attributes><nvpair value="192.0.2.7" name="server"/></instance_attributes></primitive>
<primitive id="vm" type="VirtualDomain"><meta_attributes><nvpair name="remote-node" value="off"/></meta_attributes></primitive>
<primitive id="ip" type="IPaddr2"><instance_attributes><nvpair name="ip" value="192.0.2.60"/></instance_attributes></primitive>
</resources><constraints><rsc_ticket id="t"/></constraints>
<status><node_state remote_node="true" uname="web-bundle-0" in_ccm="true"/></status></cib>"""
BOOTH = 'site = 192.0.2.60\nsite="192.0.2.61"\n# site = 192.0.2.62\narbitrator = 192.0.2.9\n'


@pytest.mark.long
def test_each_remote_and_guest_node_is_collected_or_named(collect):
    for name, text in (("cibadmin", CIB), ("crm_node", "1 node01 member")):
        (collect.fake / "bin" / name).write_text(f"#!/bin/sh\necho '{text}'\n")
        (collect.fake / "bin" / name).chmod(0o755)
    done = collect("--from-node", "node01", "--no-report", "--no-compress", "out")
    reached = {name: node["state"] != "unreachable" for name, node in nodes_of(collect.here / "out").items()}
    assert reached == {"node01": True, "refused": False, "unlisted": True, "off": False}
    assert done.returncode == 3
    assert "refused: not collected" in done.stderr
    assert "off: not collected" in done.stderr


def test_the_other_site_and_the_arbitrator_are_offered():
    assert list(remote_guest_and_quorum_hosts.hints(["a", "b"], "", BOOTH, CIB)) == [
        "To collect the booth site 192.0.2.61 as well, run collect with --from-node 192.0.2.61",
        'To add booth\'s arbitrator, run collect with -n "a b 192.0.2.9"',
    ]


def test_the_quorum_server_is_offered_and_booth_without_tickets_is_not():
    assert list(remote_guest_and_quorum_hosts.hints(["a", "b"], "net {\n\thost: qnetd\n}", BOOTH, "<cib/>")) == [
        'To add the quorum device\'s server, run collect with -n "a b qnetd"'
    ]
