"""`status` prints the state before it has any log, and says whose view that is."""

import os
import time

import pytest
from click.testing import CliRunner

from collectors import live_status
from ha_report.commands import live_cluster, screen
from ha_report.commands.main import main
from ha_report.errors import UserError

pytestmark = pytest.mark.bulk

MEMBER = 'in_ccm="true" crmd="online" join="member" expected="member"'
LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"'
UNJOINED = 'in_ccm="false" crmd="offline" join="down" expected="down"'


def operation(name, rc, age_s, call=5):
    interval = 120_000 if name == "monitor" else 0
    return (
        f'<lrm_rsc_op id="web_{name}_{interval}" operation="{name}" call-id="{call}" rc-code="{rc}" op-status="0"'
        f' interval="{interval}" transition-key="3:1:0:0f0f0f0f-0000-0000-0000-000000000000"'
        f' last-rc-change="{int(time.time()) - age_s}"/>'
    )


def cib(on_red="", red=MEMBER, blue=MEMBER, head='have-quorum="1" dc-uuid="1"'):
    agent = 'id="web" class="ocf" provider="heartbeat" type="Dummy"'
    history = f'<lrm id="1"><lrm_resources><lrm_resource {agent}>{on_red}</lrm_resource></lrm_resources></lrm>'
    return f"""<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="4" num_updates="9" {head}>
<configuration><crm_config/><nodes><node id="1" uname="red"/><node id="2" uname="blue"/></nodes>
<resources><primitive {agent}/></resources><constraints/></configuration><status>
<node_state id="1" uname="red" {red}>{history if on_red else ""}</node_state>
<node_state id="2" uname="blue" {blue}/></status></cib>""".encode()


STARTED = operation("start", 0, 900)
FAILED = cib(operation("start", 1, 60) + operation("stop", 0, 59, call=6))


@pytest.fixture
def status(monkeypatch):
    """Ask the first node.  Each node sends its CIBs in turn and then repeats the last, and no logs can be had."""

    def run(*options, **cibs):
        def remote_output(command, node, _access):
            if node not in cibs:
                raise UserError(f"{node} does not answer")
            if command != live_status.CIB_QUERY:
                return None
            return cibs[node].pop(0) if cibs[node][1:] else cibs[node][0]

        def collect(*_arguments):
            print("<collection>")  # noqa: T201
            raise UserError("no logs")

        monkeypatch.setattr(live_status, "remote_output", remote_output)
        monkeypatch.setattr(live_cluster, "collect", collect)
        arguments = ["status", "--from-node", next(iter(cibs)), *options]
        output = CliRunner().invoke(main, arguments, catch_exceptions=False, env={"COLUMNS": "200"}).stdout
        return output.partition("<collection>\n")[::2]

    return run


def test_the_state_comes_before_the_logs_and_without_a_time(status):
    first, rest = status(red=[FAILED])
    assert first == "Down now: web; 2 of 2 nodes online\n"
    assert "has changed" not in rest


@pytest.mark.parametrize("options", [(), ("--brief",)])
def test_the_answer_only_adds_to_the_first_line(status, options):
    first, rest = status(*options, red=[FAILED])
    assert (first + rest).count("Down now") == (first + rest).count("nodes online") == 1
    assert rest.startswith("\nHow long: since ")
    assert "as of " in rest.lower()


def test_a_state_without_a_time_is_not_repeated_and_leaves_no_empty_line(status):
    first, rest = status(red=[cib(STARTED, blue=LOST)])
    assert (first + rest).count("Node lost") == 1
    assert "\n\n\n" not in first + rest


def test_a_pager_gets_the_whole_state_as_it_hides_the_first_line(status, monkeypatch):
    monkeypatch.setattr(screen, "needs_pager", lambda _rows: True)
    assert "Down now: web, since " in status(red=[FAILED])[1]
    assert "Down now" not in status("--no-pager", red=[FAILED])[1]


@pytest.mark.parametrize("form", ["json", "nagios", "markdown"])
def test_other_formats_have_no_first_line(status, form):
    assert status("--format", form, red=[FAILED])[0] == ""


def test_a_lost_node_is_named(status):
    assert (
        status(red=[cib(STARTED, blue=LOST)])[0] == "Nothing is reported down; Node lost: blue; 1 of 2 nodes online\n"
    )


@pytest.mark.parametrize(("age_s", "begin"), [(5, "In doubt: web;"), (600, "Nothing is reported down;")])
def test_a_failure_that_is_one_check_old_leaves_its_service_in_doubt(status, age_s, begin):
    restarted = operation("monitor", 7, age_s) + operation("start", 0, age_s, call=7)
    assert status(red=[cib(restarted)])[0].startswith(begin)


def test_a_state_change_during_the_audit_is_reported_last(status):
    rest = status(red=[FAILED, cib(STARTED)])[1]
    assert rest.endswith(
        "The state has changed while the logs were read. Nothing is reported down; 2 of 2 nodes online\n"
    )


@pytest.mark.parametrize(
    ("own_view", "lack"),
    [
        (cib(red=UNJOINED, blue=UNJOINED, head='have-quorum="0"'), "no DC: Current state not known"),
        (cib(red=LOST, head='have-quorum="0" dc-uuid="2"'), "no quorum: May be down: web"),
    ],
)
def test_a_node_outside_the_cluster_has_a_peer_with_quorum_asked(status, own_view, lack):
    first, rest = status(blue=[own_view], red=[cib(STARTED, blue=UNJOINED)])
    own, peer = first.splitlines()
    assert own.startswith(f"Only the view of blue, which has {lack}")
    assert peer.startswith("From red, which has quorum: Nothing is reported down; Node down: blue")
    assert "Down now" not in rest
    assert status(blue=[own_view])[0] == f"{own}\n"


@pytest.mark.parametrize("error", ["Connection refused", "Connection timed out during banner exchange"])
def test_a_lost_node_is_tried_once_and_briefly(error, tmp_path, monkeypatch):
    (tmp_path / "cib.xml").write_bytes(cib(STARTED, blue=LOST))
    scripts = {"cibadmin": "cat cib.xml", "crm_mon": "false", "ssh": f'echo "$*" >>calls; echo {error} >&2; exit 255'}
    for name, script in scripts.items():
        (tmp_path / name).write_text(f"#!/bin/sh\ncd {tmp_path}\n{script}\n")
        (tmp_path / name).chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    errors = CliRunner().invoke(main, ["status"], catch_exceptions=False).stderr
    (call,) = (call for call in (tmp_path / "calls").read_text().splitlines() if "-- blue" in call)
    assert "ConnectTimeout=3 " in call
    assert "blue: it does not answer, and the cluster has lost or fenced it" in errors


NO_QUORUM = cib(blue=LOST, head='have-quorum="0" dc-uuid="1"')
OWN_CLUSTER = f"""<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="4" have-quorum="1" dc-uuid="1">
<configuration><crm_config/><nodes><node id="1" uname="node1"/></nodes><resources/><constraints/></configuration>
<status><node_state id="1" uname="node1" {MEMBER}/></status></cib>""".encode()


def named(document, name):
    setting = f'<cluster_property_set id="p"><nvpair id="n" name="cluster-name" value="{name}"/></cluster_property_set>'
    return document.replace(b"<crm_config/>", f"<crm_config>{setting}</crm_config>".encode())


@pytest.mark.parametrize(
    ("peer", "is_believed"),
    [
        (named(cib(red=LOST, head='have-quorum="1" dc-uuid="2"'), "shop"), True),
        (named(cib(red=LOST, head='have-quorum="1" dc-uuid="2"'), "debian"), False),
        (OWN_CLUSTER, False),
        (OWN_CLUSTER.replace(b"node1", b"blue"), False),
    ],
    ids=["the same cluster", "another name", "other nodes", "only itself"],
)
def test_a_peer_with_quorum_is_believed_only_if_it_is_in_the_same_cluster(status, peer, is_believed):
    first, _ = status(red=[named(NO_QUORUM, "shop")], blue=[peer])
    assert ("From blue, which has quorum" in first) is is_believed


def test_beside_a_lost_node_the_first_line_names_an_unmanaged_service(status):
    meta = b'<meta_attributes id="m"><nvpair id="n" name="is-managed" value="false"/></meta_attributes>'
    unmanaged = cib(STARTED, blue=LOST).replace(b"/></resources>", b">" + meta + b"</primitive></resources>")
    assert status(red=[unmanaged])[0].startswith("Not managed: web; Node lost: blue;")
