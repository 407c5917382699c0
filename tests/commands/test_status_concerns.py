"""Which resources `status` leaves unexamined, and what it says of items that it did not get."""

from datetime import UTC, datetime

import pytest

from ha_report.commands import live_cluster
from ha_report.files.bundle_format import COMPLETE, TIMED_OUT, ItemRecord, Manifest, NodeRecord
from tests.commands import fake_node as fake_node_module
from tests.commands.fake_node import CIB, fake_node

pytestmark = pytest.mark.bulk

DUMMY = 'class="ocf" provider="heartbeat" type="Dummy"'
AGENTS = dict.fromkeys(("disk", "db", "mail", "copy"), DUMMY) | {"fence": 'class="stonith" type="fence_xvm"'}
RESOURCES = '<group id="store">{disk}{db}</group>{mail}<clone id="copies">{copy}</clone>{fence}'.format_map(
    {name: f'<primitive id="{name}" {agent}/>' for name, agent in AGENTS.items()}
)
STARTS = "".join(
    f'<lrm_resource id="{name}" {agent}><lrm_rsc_op id="{name}_last_0" operation="start" call-id="2" rc-code="0"'
    ' op-status="0" interval="0" transition-key="3:1:0:0f0f0f0f-0000-0000-0000-000000000000"/></lrm_resource>'
    for name, agent in AGENTS.items()
)


@pytest.fixture
def status(tmp_path, monkeypatch):
    """Run the command after web has failed among healthy resources; return the scope that it collects, and its errors."""
    run, scopes = fake_node(tmp_path, monkeypatch), []

    def collect(dest, scope, cib, *_rest):
        scopes.append(scope)
        (dest / "red").mkdir(parents=True)
        (dest / "red/cib.xml").write_bytes(cib)
        now = datetime.now(UTC)
        node = NodeRecord("red", state=COMPLETE, items=[ItemRecord("dmesg.txt", TIMED_OUT)])
        return Manifest(version="1", cluster=None, begin=now, end=now, created=now, nodes=[node])

    def status(*options, constraints="", nodes=""):
        cib = CIB.replace("<constraints/>", f"<constraints>{constraints}</constraints>")
        for end, added in (("</resources>", RESOURCES), ("</lrm_resources>", STARTS), ("</nodes>", nodes)):
            cib = cib.replace(end, added + end)
        monkeypatch.setattr(fake_node_module, "CIB", cib)
        errors = run("status", *options, rc=1).stderr
        return scopes.pop(), errors

    monkeypatch.setattr(live_cluster, "collect", collect)
    return status


@pytest.mark.parametrize(
    ("constraints", "unconcerned"),
    [
        ("", {"disk", "db", "mail"}),
        ('<rsc_order id="a" first="db" then="web"/>', {"mail"}),
        ('<rsc_colocation id="a" rsc="mail" with-rsc="web" score="-10"/>', {"disk", "db"}),
        ('<rsc_order id="a" first="a-tag" then="web"/>', set()),
    ],
)
def test_only_what_is_tied_to_a_trouble_is_examined_besides_clones_and_fencing(status, constraints, unconcerned):
    scope, _ = status(constraints=constraints)
    assert scope.unconcerned == unconcerned


@pytest.mark.parametrize("option", ["--all", "--from=2H", "--incident=1"])
def test_a_question_beyond_the_present_examines_everything(status, option):
    scope, _ = status(option)
    assert not scope.unconcerned


def test_everything_is_examined_while_a_node_is_away(status):
    scope, _ = status(nodes='<node id="2" uname="blue"/>')
    assert not scope.unconcerned


def test_no_hint_names_an_option_of_collect(status):
    _, errors = status()
    assert "dmesg.txt took too long" in errors
    assert "--item-timeout" not in errors
