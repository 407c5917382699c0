"""A parameter that was entered just before a failed start is the first suspect."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.remaining_effects import end_of_failures
from ha_report.knowledge.actions import Action, Verb
from tests.diagnosis.causes.two_nodes import paths
from tests.history.changes.logged_changes import inputs, saved, setting
from tests.support.cluster_data import data_of, planned
from tests.support.excerpts import agent, at, line, result, start, stop

BOOKS = '<primitive id="books" class="ocf" provider="shop" type="tally"/>'
ADDRESSES = "2: eth0: <BROADCAST,UP,LOWER_UP> mtu 1500 state UP\n    inet {}/24 scope global eth0\n"


@pytest.fixture
def failed_after(tmp_path):
    """Return the finding on web, which fails to start after a change of its parameters; without `before`, it is new."""

    def finding(before, after, said="it sulks", *, kind="tally", failed_at=105, later="", blue="192.0.2.2"):
        first = saved(1, 5, **before) if before else saved(1, 5).replace('"web', '"other')
        first, last = (text.replace("nginx", kind) for text in (first, saved(100, 6, **after)))
        log = start(2) + stop(101) if before else ""
        for second, node in enumerate(("red", "blue"), failed_at):
            log += agent(second, f"ERROR: {said}", node=node, program=kind) + result(second, "start", 1, node=node)
        files = {"messages": log + later, **inputs(first, last), "cib.xml": last}
        files |= {"red/ip_addr.txt": ADDRESSES.format("192.0.2.1"), "blue/ip_addr.txt": ADDRESSES.format(blue)}
        for name, text in files.items():
            (tmp_path / name).parent.mkdir(exist_ok=True)
            (tmp_path / name).write_text(text)
        with data_of(tmp_path) as data:
            return next(each for each in findings_of(data) if each.claim.failures)

    return finding


def settings(finding):
    actions = (action for step in finding.steps for action in step.actions)
    return {action.name: action.value for action in actions if action.verb is Verb.SET_PARAMETER}


@pytest.mark.parametrize(
    ("before", "after", "undone"),
    [
        ({"color": "teal"}, {"color": "tael"}, {"color": "teal"}),
        ({"size": "9"}, {"size": "9", "color": "tael"}, {"color": None}),
        ({"size": "9", "color": "teal"}, {"size": "9"}, {"color": "teal"}),
        ({"size": "9", "color": "teal"}, {"size": "8", "color": "tael"}, {"color": "teal"}),
        ({"size": "9", "color": "******"}, {"size": "9"}, {"color": "VALUE"}),
    ],
    ids=["changed", "added", "deleted", "the message names one of two", "the old value is masked"],
)
def test_the_first_step_undoes_the_change(failed_after, before, after, undone):
    finding = failed_after(before, after, "it sulks at tael")
    assert settings(finding) == undone
    clause = "set color of web back to its earlier value" if undone["color"] else "remove color from web"
    assert finding.steps[0].sentence == f"Undo the change: {clause}:"
    assert "color" in finding.headline


@pytest.mark.parametrize(("required", "undone"), [(1, {}), (0, {"color": None})])
def test_no_undo_empties_a_required_parameter(tmp_path, failed_after, required, undone):
    (tmp_path / "red").mkdir()
    (tmp_path / "red" / "agents.txt").write_text(
        "# ha-report: agents\nocf:heartbeat:tally installed\n"
        f'<parameter name="color" required="{required}"\n<parameter name="size"\n</resource-agent\n'
    )
    assert settings(failed_after({"size": "9"}, {"size": "9", "color": "tael"}, "it sulks at tael")) == undone


@pytest.mark.parametrize("course", [{"failed_at": 3000}, {"later": start(110, node="blue")}])
def test_a_value_that_is_older_or_works_on_another_node_is_no_suspect(failed_after, course):
    assert "color" not in settings(failed_after({"color": "teal"}, {"color": "tael"}, **course))


@pytest.mark.parametrize(("seen_at", "undone"), [(101, {"port": "VALUE"}), (160, {})])
def test_a_run_that_is_first_seen_just_after_a_change_has_not_tried_it(tmp_path, seen_at, undone):
    runs = (
        '<node_state id="1" uname="red" in_ccm="true" crmd="online" join="member" expected="member">'
        '<lrm id="1"><lrm_resources><lrm_resource id="web" class="ocf" provider="heartbeat" type="nginx">'
        '<lrm_rsc_op id="web_last_0" operation="start" call-id="5" rc-code="0" op-status="0" interval="0"'
        ' transition-key="3:1:0:a" transition-magic="0:0;3:1:0:a"/>'
        "</lrm_resource></lrm_resources></lrm></node_state>"
    )
    log = setting(100, 6, 81) + stop(170) + result(175, "start", 1) + result(176, "start", 1, node="blue")
    (tmp_path / "pengine").mkdir()
    for name, text in {"messages": log, **inputs(saved(seen_at, 6, status=runs, written=100, port=81))}.items():
        (tmp_path / name).write_text(text)
    with data_of(tmp_path) as data:
        assert settings(next(each for each in findings_of(data) if each.claim.failures)) == undone


@pytest.mark.parametrize(("earlier", "values"), [({"nic": "eth0"}, [None, "eth0"]), ({}, [None])])
def test_the_plan_offers_the_earlier_value_beside_another_cure(tmp_path, failed_after, earlier, values):
    address = {"ip": "192.0.2.60"}
    said = 'Invalid interface name [eth2]: Device "eth2" does not exist.'
    failed_after(address | earlier, address | {"nic": "eth2"}, said, kind="IPaddr2")
    choices = (choice for step in planned(tmp_path) for choice in (step, *step.alternatives))
    assert [action.value for choice in choices for action in choice.actions if action.name == "nic"] == values


NEW_ADDRESS = None, {"ip": "192.0.3.60", "cidr_netmask": "24"}, "Unable to find nic or netmask."


def test_a_new_address_outside_the_networks_of_all_nodes_may_be_mistyped(failed_after):
    finding = failed_after(*NEW_ADDRESS, kind="IPaddr2")
    correction, clean_up = finding.steps
    assert correction.actions == (Action(Verb.SET_PARAMETER, "web", name="ip", value="192.0.2.60"),)
    assert all(command.blanks == ("192.0.2.60",) for command in correction.commands)
    assert correction.alternatives[0].sentence.endswith(
        "Give red and blue an interface with an address in 192.0.3.0/24."
    )
    assert clean_up.is_clean_up
    assert not any("192.0.3.60" in line for line in finding.verify)


@pytest.mark.parametrize("before", [None, {"ip": "192.0.2.60", "cidr_netmask": "24"}], ids=["added", "changed"])
def test_no_alternative_brings_up_a_suspect_address_unconditionally(failed_after, before):
    alternatives = failed_after(before, *NEW_ADDRESS[1:], kind="IPaddr2").steps[0].alternatives
    assert alternatives
    assert all(step.sentence.startswith("If the new values are right") for step in alternatives)


def test_a_new_address_that_fits_one_node_is_not_called_mistyped(failed_after):
    finding = failed_after(*NEW_ADDRESS, kind="IPaddr2", blue="192.0.3.2")
    assert "ip" not in settings(finding)
    assert any("192.0.3.60" in line for line in finding.verify)


def test_the_nodes_are_repaired_only_if_several_new_values_are_kept(failed_after):
    before, after = {"ip": "192.0.2.60", "cidr_netmask": "16"}, NEW_ADDRESS[1]
    finding = failed_after(before, after, "Unable to find nic or netmask. Netmask 24", kind="IPaddr2")
    assert settings(finding) == before
    assert finding.steps[0].alternatives[0].sentence.startswith("If the new values are right: Give red")


def test_a_step_that_already_doubts_the_new_value_gets_no_second_condition(failed_after, tmp_path):
    for node in ("red", "blue"):
        (tmp_path / node).mkdir()
        (tmp_path / node / "ip_route.txt").write_text("192.0.2.0/24 dev eth0 proto kernel scope link\n")
    route = {"destination": "203.0.113.0/24", "gateway": "198.51.100.1"}
    finding = failed_after(None, route, "Gateway address 198.51.100.1 is unreachable.", kind="Route")
    [alternative] = finding.steps[0].alternatives
    assert alternative.sentence.startswith("If 198.51.100.1 is right, add a route")


@pytest.mark.parametrize(
    ("color", "rc_on_blue", "over_us"),
    [("teal", 1, at(210)), ("tael", 1, None), ("teal", 7, None)],
    ids=["corrected", "only red was repaired", "blue failed in another way"],
)
def test_a_corrected_parameter_also_ends_the_failure_on_the_other_node(tmp_path, color, rc_on_blue, over_us):
    log = result(105, "start", 1) + result(106, "start", rc_on_blue, node="blue")
    for node in ("red", "blue"):
        log += line(205, node, "pacemaker-attrd", f"notice: Setting fail-count-web#start_0[{node}]: 1 -> (unset)")
    log += start(210) + result(900, "monitor", 7)
    (tmp_path / "pengine").mkdir()
    for name, text in {"messages": log, **inputs(saved(100, 6, color="tael"), saved(200, 7, color=color))}.items():
        (tmp_path / name).write_text(text)
    with data_of(tmp_path) as data:
        assert end_of_failures(data, failures_at(data, "web", "blue")) == over_us


@pytest.mark.parametrize("lines", [1, 4])
def test_a_new_address_that_a_file_lacks_is_undone_or_followed_by_the_clients(tmp_path, lines):
    settings = "".join(f"listen 192.0.2.70 {80 + number}\n" for number in range(lines))
    first, last = (
        saved(second, second, ip=ip).replace("nginx", "IPaddr2")
        for second, ip in ((1, "192.0.2.70"), (100, "192.0.2.170"))
    )
    said = agent(105, "ERROR: bind 192.0.2.70:80: Cannot assign requested address", "books", program="tally")
    files = {
        "red/messages": start(2, "books") + stop(101, "books") + said + result(105, "start", 1, "books"),
        "red/service_config.txt": f"# ha-report: service-config\n==> /etc/tally/tally.conf\n{settings}\n",
        "cib.xml": last,
    }
    for name, text in (files | inputs(first, last)).items():
        (tmp_path / name).parent.mkdir(exist_ok=True)
        (tmp_path / name).write_text(text.replace("</resources>", BOOKS + "</resources>"))
    with data_of(tmp_path) as data:
        repair, *_ = next(each for each in findings_of(data) if each.claim.failures).steps
    assert repair.sentence.startswith("If the clients are to use 192.0.2.170 from now on")
    assert len(repair.commands) == lines
    assert repair.alternatives[0].actions == (Action(Verb.SET_PARAMETER, "web", name="ip", value="192.0.2.70"),)


def test_a_changed_account_is_set_back_before_any_file_is_given_to_it(failed_after, tmp_path):
    for node in ("red", "blue"):
        (tmp_path / node).mkdir()
        (tmp_path / node / "paths.txt").write_text(paths("/srv/tally drwx------ root"))
        (tmp_path / node / "accounts.txt").write_text("# ha-report: accounts\nclerk\tuid=7(clerk) gid=7(clerk)\n")
    step = failed_after({"user": "root"}, {"user": "clerk"}, "cannot write /srv/tally/a: Permission denied").steps[0]
    assert step.actions == (Action(Verb.SET_PARAMETER, "web", name="user", value="root"),)
    assert step.alternatives[0].sentence.startswith("If the new values are right: Give clerk access to /srv/tally")
