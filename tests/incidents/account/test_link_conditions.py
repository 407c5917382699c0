"""When one finding counts as the cause of another, by the tests that the rows of links.toml name."""

import pytest

from ha_report.common.times import utc
from ha_report.diagnosis.engine import findings_of
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.incidents.account.causal_links import with_causes
from ha_report.incidents.account.link_conditions import CONDITIONS
from ha_report.results.claim import Claim, Depth
from ha_report.results.finding import Finding, Links
from ha_report.results.finding_wording import Aspect, Part
from tests.incidents.pacemaker_lines import result, said
from tests.incidents.small_cluster import fenced, lost
from tests.support.timed_logs import at, line, logs

CONFIGURATION = [
    "node 1: blue",
    "node 2: red",
    "primitive disk ocf:heartbeat:Filesystem params device=/dev/drbd0 directory=/srv/shop fstype=xfs",
    "primitive shop ocf:heartbeat:Dummy",
]
LOG = [
    line(100, "kernel: block drbd0: Split-Brain detected but unresolved, dropping connection!", "blue"),
    result(2000, "monitor", "error", "disk"),
    result(2010, "stop", "error", "disk"),
    said(3000, "Node red state is now lost"),
]
UNLINKED = Links()


@pytest.fixture(scope="module")
def data(tmp_path_factory):
    with logs(tmp_path_factory.mktemp("logs"), {"messages": LOG, "crm_configure.txt": CONFIGURATION}) as data:
        yield data


def finding(second, node="blue", resource=None, severity="error", symptom=None, links=UNLINKED, **claim):
    time = None if second is None else utc(at(second))
    return Finding(
        severity=severity, resource=resource, node=node, time=time, symptom=symptom, claim=Claim(**claim), links=links
    )


def unexplained(second, resource="shop", **fields):
    return finding(second, resource=resource, **{"depth": Depth.FAILURE, **fields})


@pytest.mark.parametrize(
    ("error", "loss", "is_cause"),
    [
        (finding(2990, "red"), finding(3000, "red"), True),
        (finding(2990, "red", severity="warning"), finding(3000, "red"), False),
        (finding(2000, "red", over_us=at(2500)), finding(3000, "red"), False),
        (finding(2000, "red", over_us=at(3500)), finding(3000, "red"), True),
        (finding(2000, "red", over_us=at(3500)), finding(3000, "red", depth=Depth.STATE), False),
    ],
)
def test_an_error_explains_an_absent_node_only_while_it_lasts(data, error, loss, is_cause):
    assert CONDITIONS["error_on_absent_node"](data, error, loss) is is_cause


@pytest.mark.parametrize(
    ("failure", "is_cause"),
    [
        (unexplained(20), True),
        (unexplained(20, node="red"), False),
        (unexplained(20, "disk"), False),
        (unexplained(20, depth=Depth.STATE), False),
    ],
)
def test_a_daemons_error_explains_the_failure_of_the_resource_that_it_names_on_its_node(data, failure, is_cause):
    assert CONDITIONS["about_unexplained_resource"](data, finding(10, resources=("shop",)), failure) is is_cause


@pytest.mark.parametrize(
    ("full_disk", "failure", "is_cause"),
    [
        (finding(10), unexplained(20), True),
        (finding(10, severity="warning"), unexplained(20), False),
        (finding(10), unexplained(20, node="red"), False),
        (finding(10), unexplained(20, depth=Depth.CAUSE), False),
    ],
)
def test_a_full_disk_explains_only_failures_on_its_node_that_have_no_cause(data, full_disk, failure, is_cause):
    assert CONDITIONS["unexplained_later_on_its_node"](data, full_disk, failure) is is_cause


@pytest.mark.parametrize(
    ("failure", "is_cause"),
    [
        (unexplained(200, "disk"), True),
        (unexplained(None, "disk"), True),
        (unexplained(10, "disk"), False),
        (unexplained(200, "shop"), False),
        (unexplained(200, "disk", depth=Depth.CAUSE), False),
    ],
)
def test_a_split_brain_of_drbd_explains_later_failures_of_storage_that_have_no_cause(data, failure, is_cause):
    [split_brain] = [each for each in findings_of(data) if each.time == utc(at(100))]
    assert CONDITIONS["storage_after_split_brain"](data, split_brain, failure) is is_cause


@pytest.mark.parametrize(
    ("failure", "second", "over_us", "is_cause"),
    [
        pytest.param(0, 2005, None, True, id="the mount had failed"),
        pytest.param(0, 1995, None, True, id="its monitor was slower than the service"),
        pytest.param(1, 2005, None, False, id="its stop failed during the recovery"),
        pytest.param(0, 2005, at(2003), False, id="it had been repaired"),
        pytest.param(0, 10, None, False, id="it failed much later"),
    ],
)
def test_a_broken_mount_explains_a_service_that_misses_a_file_there(data, failure, second, over_us, is_cause):
    fact = facts_of(data, FactKind.FAILED)[failure]
    mount = finding(None, resource="disk", facts=(fact.id,), over_us=over_us)._replace(time=utc(fact.time_us))
    message = "cannot open /srv/shop/orders.db"
    service = unexplained(second).reworded(parts=(Part(Aspect.SAID, message, words=message),))
    assert with_causes(data, {1: mount, 2: service})[2].links.caused_by == (1 if is_cause else None)


@pytest.mark.parametrize(("resource", "is_cause"), [("disk", True), ("shop", False)])
def test_of_two_failures_on_a_node_only_the_failed_stop_led_to_its_fencing(tmp_path, resource, is_cause):
    log = [
        result(590, "start", "error"),
        result(591, "stop"),
        result(600, "stop", "error", "disk"),
        said(601, "Requesting fencing (reboot) of node blue", node="red"),
        said(605, "Peer blue was terminated (reboot) by red on behalf of pacemaker-controld.9: OK", node="red"),
    ]
    with logs(tmp_path, {"messages": log, "crm_configure.txt": CONFIGURATION}) as data:
        [failure] = [fact for fact in facts_of(data, FactKind.FAILED) if fact.resource == resource]
        cause = finding(600, resource=resource, facts=(failure.id,))
        assert CONDITIONS["led_to_its_fencing"](data, cause, finding(660)) is is_cause
        assert not CONDITIONS["led_to_its_fencing"](data, cause, finding(None))


def test_a_message_on_a_broken_mount_explains_a_service_that_noticed_it_first(data):
    message = "cannot open /srv/shop/orders.db"
    service = unexplained(1995).reworded(parts=(Part(Aspect.SAID, message, words=message),))
    assert with_causes(data, {1: finding(2000, resource="disk"), 2: service})[2].links.caused_by == 1


@pytest.mark.parametrize(
    ("log", "claim"),
    [
        pytest.param([], {"facts": ("fenced-1",)}, id="no line has the reason for the fencing"),
        pytest.param(lost(600, "blue", "red"), {"links": Links(placed_by=("absent-1",))}, id="it names no fact"),
    ],
)
def test_a_finding_on_the_loss_of_a_node_led_to_its_fencing_unless_the_facts_show_otherwise(tmp_path, log, claim):
    fencing = [said(601, "Requesting fencing (reboot) of node blue", node="red"), fenced(605, "blue", "red")]
    with logs(tmp_path, {"messages": [*log, *fencing], "crm_configure.txt": CONFIGURATION}) as data:
        assert CONDITIONS["led_to_its_fencing"](data, finding(600, **claim), finding(660))
