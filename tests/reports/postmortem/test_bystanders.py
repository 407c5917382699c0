"""Looking back blames no harmless change, calls no one-off event a standing cause, and leaks no description."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.views.incident_list.entries import incident_entries
from tests.reports.postmortem.shop_cluster import (
    BACK,
    CONFIGURATION,
    FAILED_ON_SPARE,
    bundle,
    cause,
    edit,
    failed_restart,
    logged,
    operation,
    parameter_edit,
    postmortem,
    power_loss,
    review,
    stranded,
    sudo,
    title,
)
from tests.support.cluster_data import data_of
from tests.support.outputs import printed, unwrapped
from tests.support.timed_logs import line

OUTAGE = *failed_restart(1000), *FAILED_ON_SPARE


@pytest.mark.parametrize("description", ["Portal of Acme", "Acme's files in /home/acme."])
def test_an_anonymised_report_has_no_description(tmp_path, description):
    configuration = [*CONFIGURATION[:2], f'primitive shop ocf:heartbeat:Dummy description="{description}"']
    folder = bundle(
        tmp_path / "in", *power_loss(1000), *operation(1200, "start", "node02"), configuration=configuration
    )
    assert "Acme" in postmortem(folder)
    printed("analyze", "--anonymize", folder, "-o", tmp_path / "out")
    assert "| Impact | description" in (tmp_path / "out/postmortem.md").read_text()
    files = [path for path in (tmp_path / "out").rglob("*") if path.is_file()]
    assert [path.name for path in files if b"Acme" in path.read_bytes()] == []


@pytest.mark.parametrize(
    ("before", "node", "during"),
    [
        ("vi /etc/motd", "node01", "vi /etc/motd"),
        ("vi /etc/hosts", "node02", "vi /etc/hosts"),
        ("cp /etc/hosts /root/hosts", "node01", "vi /etc/hosts"),
        ("sed -i /old/d /etc/aliases", "node01", "sed -i /old/d /etc/hosts"),
        ("pcs resource meta shop priority=3", "node01", "pcs resource meta shop priority=4"),
    ],
    ids=["a notice to users", "on another node", "a backup", "the same script of sed", "a meta attribute"],
)
def test_a_harmless_change_is_not_blamed_though_it_was_repeated(tmp_path, before, node, during):
    folder = bundle(tmp_path, sudo(100, before, node), *OUTAGE, sudo(1190, during, "node01"), *BACK)
    assert "administrator" not in title(folder) + cause(folder)


def timeout_edit(second, epoch, seconds):
    path = "/cib/configuration/resources/primitive[@id='shop']/operations/op[@id='shop-start-interval-0s']"
    return edit(second, epoch, f"+  {path}:  @timeout={seconds}s")


@pytest.mark.parametrize(("seconds", "is_blamed"), [(5, True), (60, False)])
def test_a_timeout_that_was_raised_twice_is_not_the_cause(tmp_path, seconds, is_blamed):
    edits = *timeout_edit(2, 4, 20), *timeout_edit(100, 5, seconds), *timeout_edit(1190, 6, 120)
    assert ("timeout" in cause(bundle(tmp_path, *edits, *OUTAGE, *BACK))) is is_blamed


def test_a_correction_beside_another_repair_confirms_nothing(tmp_path):
    edits = *parameter_edit(999, 5, "/a"), *parameter_edit(1100, 6, "/b"), sudo(1190, "mount -a", "node01")
    with data_of(bundle(tmp_path, *edits, *OUTAGE, *BACK)) as data:
        [entry] = incident_entries(data, findings_of(data))
    assert entry.circumstances.change.confidence == "likely"


@pytest.mark.parametrize(
    "after",
    [
        operation(1006, "start", "node02"),
        [*FAILED_ON_SPARE, *parameter_edit(1100, 6, "/b"), sudo(1190, "mount -a"), *BACK],
    ],
    ids=["the fault does not name it", "the fault names it"],
)
def test_a_faulty_setting_without_an_author_is_named_once(tmp_path, after):
    [row] = review(bundle(tmp_path, *parameter_edit(999, 5, "/a"), *failed_restart(1000), *after, configuration=[]))
    assert row.split(" | ")[0].count("state=/a") == 1


@pytest.mark.parametrize(
    ("after", "state"),
    [
        ([logged(1305, "Node node01 state is now member")], "Gone: node01 rejoined"),
        ([], "Still stands: node01 did not"),
    ],
)
def test_the_loss_of_a_node_stands_until_the_node_is_back(tmp_path, after, state):
    [row] = review(bundle(tmp_path, *power_loss(1000), *operation(1007, "start", "node02"), *after))
    assert state in row


def test_a_stop_behind_the_back_of_the_cluster_leaves_no_cause(tmp_path):
    stop = sudo(1000, "systemctl stop shop", "node01"), line(1000, "systemd[1]: Stopped shop.service - Shop.")
    found = *operation(1005, "monitor", "node01", "not running"), *operation(1007, "stop", "node01")
    configuration = [text.replace("ocf:heartbeat:Dummy", "systemd:shop") for text in CONFIGURATION]
    [row] = review(bundle(tmp_path, *stop, *found, *operation(1009, "start", "node01"), configuration=configuration))
    assert "Gone: the command left nothing to undo" in row


def test_the_row_of_an_old_ban_says_that_it_is_older_than_the_planned_stop(tmp_path):
    name = "cli-ban-shop-on-node02"
    ban = f'++ /cib/configuration/constraints:  <rsc_location id="{name}" rsc="shop" node="node02" score="-INFINITY"/>'
    clear = f"-- /cib/configuration/constraints/rsc_location[@id='{name}']"
    left = (
        logged(999, "Scheduling shutdown of node node01", "schedulerd"),
        logged(1003, "Node node01 state is now lost"),
    )
    log = *edit(500, 5, ban), *left, *stranded(1000), *edit(1198, 6, clear), *operation(1200, "start", "node02")
    screen = unwrapped(printed("show", "--incident", "1", bundle(tmp_path, *log)))
    assert "An earlier change still applied: Someone banned shop from node02" in screen


@pytest.mark.parametrize(
    ("repair", "state"),
    [("mkdir /srv/www", "May still stand: no later edit of /etc/shop.conf"), ("vi /etc/shop.conf", "Gone")],
)
def test_an_edit_that_was_only_worked_around_is_not_gone(tmp_path, repair, state):
    edited = (
        sudo(990, "vi /etc/shop.conf", "node01"),
        line(1002, "shop[4]: ERROR: /etc/shop.conf names a missing folder"),
    )
    [row] = review(bundle(tmp_path, *edited, *failed_restart(1000), sudo(1190, repair, "node01"), *BACK))
    assert state in row
