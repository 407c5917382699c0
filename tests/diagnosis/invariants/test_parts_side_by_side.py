"""One part of a paste hides another only if it explains it."""

import pytest

from tests.support.outputs import printed, unwrapped
from tests.transcripts.sessions import BETA_UNCLEAN, status

NO_CLUSTER = """\
Cluster Summary:
  * Current DC: NONE
  * Last updated: Mon May  4 10:00:00 2026
Node List:
  * Node alpha: UNCLEAN (offline)
  * Node beta: UNCLEAN (offline)
"""
LINKS = """\
Printing link status.
Local node ID 1
LINK ID 0
\taddr\t= 192.0.2.1
\tstatus:
\t\tnodeid  1:\tlocalhost
\t\tnodeid  2:\tconnected
LINK ID 1
\taddr\t= 198.51.100.1
\tstatus:
\t\tnodeid  1:\tlocalhost
\t\tnodeid  2:\tdisconnected
"""
XML_STATUS = """\
<crm_mon version="3.0.2">
<summary><current_dc present="true" name="alpha" with_quorum="true"/></summary>
<nodes>
<node name="alpha" id="1" online="true" type="member"/>
<node name="beta" id="2" online="false" type="member"/>
</nodes>
</crm_mon>
"""
CIB = """\
<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="7" num_updates="0" admin_epoch="0">
<configuration>
<nodes><node id="1" uname="alpha"/><node id="2" uname="beta"/></nodes>
<resources><primitive id="shop" class="ocf" provider="heartbeat" type="Dummy"/></resources>
</configuration>
</cib>
"""
COROSYNC_EXIT = "alpha corosync[900]:   [MAIN  ] Corosync Cluster Engine exiting with status 20 at service.c:356"


@pytest.fixture
def shown(tmp_path):
    def show(*parts):
        (tmp_path / "paste.txt").write_text("\n".join(parts))
        return unwrapped(printed("show", "--all", tmp_path / "paste.txt"))

    return show


@pytest.mark.parametrize(("time", "is_told"), [("2026-05-03T10:00:00", True), ("2026-05-04T09:59:59", False)])
def test_an_old_fencing_does_not_explain_an_unclean_node(shown, time, is_told):
    result = "notice: Peer beta was terminated (reboot) by alpha on behalf of pacemaker-controld.90: OK"
    screen = shown(f"{time}+00:00 alpha pacemaker-controld[90]: {result}\n", status(0, BETA_UNCLEAN))
    assert ("beta is UNCLEAN (offline) and not fenced yet" in screen) is is_told


@pytest.mark.parametrize(("link", "is_told"), [(0, True), (1, False)])
def test_a_link_of_the_status_is_told_unless_the_log_reports_the_same(shown, link, is_told):
    log = f"2026-05-04T09:00:00+00:00 alpha corosync[900]:   [KNET  ] link: host: 2 link: {link} is down\n"
    screen = shown(log, LINKS)
    assert f"link: {link} is down" in screen
    assert ("is down on link 1" in screen) is is_told


@pytest.mark.parametrize(("state", "is_told"), [("Stopped", True), ("Started alpha", False)])
def test_an_unknown_warning_is_told_beside_a_status_unless_all_runs(shown, state, is_told):
    log = "May  4 07:00:00 alpha pacemaker-based[945]:  warning: A-Sync reply to crmd took a while\n"
    assert ("reports: A-Sync reply" in shown(status(0, vip=state), log)) is is_told


@pytest.mark.parametrize(
    ("line", "is_told"),
    [
        (f"2026-05-03T10:00:00+00:00 {COROSYNC_EXIT}", True),
        ("error: TLS handshake with remote client failed: Decryption has failed. | rc=-24", True),
        (f"2026-05-04T09:59:00+00:00 {COROSYNC_EXIT}", False),
        (COROSYNC_EXIT.removeprefix("alpha "), False),
    ],
    ids=["old", "of-another-layer", "just-before", "undated"],
)
def test_only_an_error_that_may_prevent_it_explains_why_a_node_has_not_joined(shown, line, is_told):
    assert ("has not joined a cluster" in shown(line + "\n", NO_CLUSTER)) is is_told


@pytest.mark.parametrize("parts", [(CIB, XML_STATUS), (XML_STATUS, CIB)], ids=["cib-first", "status-first"])
def test_a_cib_and_a_status_in_xml_are_both_read(shown, parts):
    screen = shown(*parts)
    assert "beta is offline" in screen
    assert "shop" in screen


@pytest.mark.parametrize(
    ("line", "is_told"),
    [
        ("qdiskd[2211]: qdisk cycle took more than 1 second to complete (5.130000)", True),
        ("Error: I cannot tell why the qdisk fails.", False),
    ],
    ids=["message", "prose"],
)
def test_a_message_without_a_time_is_read_beside_xml(shown, line, is_told):
    screen = shown(XML_STATUS, line + "\n")
    assert "beta is offline" in screen
    assert ("qdisk" in screen) is is_told
