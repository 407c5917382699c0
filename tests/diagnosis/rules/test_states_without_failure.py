"""Outages without a failed operation: the first finding says what is down and why, and is an error only while it is down."""

import pytest

from tests.support.cluster_data import diagnosed

STATUS = """\
Stack: corosync
Current DC: red (version 2.1.5) - partition {quorum} quorum
Last updated: Mon May  4 10:00:00 2026
2 nodes configured

{nodes}

Full list of resources:

{resources}
"""
BOTH = "Online: [ red blue ]"
ONE = "Online: [ red ]\nOFFLINE: [ blue ]"
WEB = " web\t(ocf::heartbeat:apache):\t {}\n"
DB = " db\t(ocf::heartbeat:pgsql):\t {}\n"
PRIMITIVES = "node 1: red\nnode 2: blue\nprimitive web apache\nprimitive db pgsql{db}\n"


def status(nodes=BOTH, resources="", quorum="with"):
    return STATUS.format(nodes=nodes, resources=resources, quorum=quorum)


def findings(folder, **files):
    for name, text in files.items():
        (folder / f"{name}.txt").write_text(text)
    return diagnosed(folder)


def test_dependents_of_a_manually_stopped_resource_are_down_because_of_it(tmp_path):
    configuration = PRIMITIVES.format(db=" meta target-role=Stopped") + "order first Mandatory: db web\n"
    shown = status(resources=WEB.format("Stopped") + DB.format("Stopped"))
    first = findings(tmp_path, crm=configuration, status=shown)[0]
    assert (first.severity, first.title) == ("error", "web is not started: db, which must run first, is disabled")


def test_a_resource_that_was_stopped_by_hand_and_that_nothing_waits_for_is_no_error(tmp_path):
    configuration = PRIMITIVES.format(db=" meta target-role=Stopped")
    shown = status(resources=WEB.format("Started red") + DB.format("Stopped"))
    found = [finding for finding in findings(tmp_path, crm=configuration, status=shown) if finding.resource == "db"]
    assert [(finding.severity, finding.title) for finding in found] == [
        ("notice", "db is stopped because target-role of db is Stopped")
    ]


@pytest.mark.parametrize(
    ("nodes", "web", "severity", "words"),
    [
        (ONE, "Stopped", "error", "web is not started: banned from red, and blue is offline"),
        (BOTH, "Started blue", "notice", "web is banned from red"),
    ],
)
def test_a_ban_that_a_move_left_behind_is_an_error_while_it_keeps_the_resource_down(
    tmp_path, nodes, web, severity, words
):
    ban = "Location Constraints:\n  Started resource 'web' avoids node 'red' with score INFINITY (id: cli-ban-web-on-red)\n"
    found = findings(tmp_path, constraints=ban, status=status(nodes, WEB.format(web)))
    [ban] = [finding for finding in found if finding.rule == "start-refused"]
    assert ban.severity == severity
    assert ban.title.startswith(words)
    assert any("--clear" in line for line in ban.remedy)


def test_a_rule_on_a_ping_attribute_keeps_a_resource_down_when_no_node_reaches_the_target(tmp_path):
    configuration = (
        PRIMITIVES.format(db="")
        + "primitive gate ocf:pacemaker:ping params host_list=192.0.2.1\nclone gates gate\n"
        + "location reachable web rule -inf: not_defined pingd or pingd lte 0\n"
    )
    attributes = "\nNode Attributes:\n* Node red:\n    + pingd\t: 0\n* Node blue:\n    + pingd\t: {}\n"
    shown = status(resources=WEB.format("Stopped") + DB.format("Started red"))
    first = findings(tmp_path, crm=configuration, status=shown + attributes.format(0))[0]
    assert first.title == "web is not started: red and blue cannot reach the ping target 192.0.2.1"
    other = findings(tmp_path, status=shown + attributes.format(100))
    assert not any("is not started: red" in finding.title for finding in other)


def test_standby_is_an_error_once_no_other_node_is_left(tmp_path):
    shown = status("Node red: standby\nOFFLINE: [ blue ]", WEB.format("Stopped"))
    assert findings(tmp_path, status=shown)[0].title == "web is not started: red is in standby and blue is offline"
    shown = status("Node red: standby\nOnline: [ blue ]", WEB.format("Started blue"))
    assert {finding.severity for finding in findings(tmp_path, status=shown) if finding.rule == "start-refused"} == {
        "notice"
    }


def test_a_cluster_that_was_stopped_on_every_node_runs_nothing(tmp_path):
    for node in ("red", "blue"):
        (tmp_path / node).mkdir()
        (tmp_path / node / "pacemaker.log").write_text(
            f"May  4 10:00:00 {node} pacemakerd[5]:  notice: Starting Pacemaker 2.1.5\n"
            f"May  4 10:09:00 {node} pacemakerd[5]:  notice: Shutting down Pacemaker\n"
            f"May  4 10:09:02 {node} pacemakerd[5]:  notice: Shutdown complete\n"
        )
    first = diagnosed(tmp_path)[0]
    assert first.severity == "error"
    assert first.title.startswith("Nothing is running: the cluster is stopped on all nodes")


def test_a_node_that_started_alone_waits_for_the_others(tmp_path):
    log = (
        "May  4 09:59:00 red corosync[7]:  [MAIN  ] Corosync Cluster Engine 3.1.7 starting up\n"
        "May  4 09:59:02 red corosync[7]:  [VOTEQ ] Waiting for all cluster members. Current votes: 1 expected_votes: 2\n"
    )
    shown = status(ONE, WEB.format("Stopped"), quorum="WITHOUT")
    first = findings(tmp_path, corosync=log, status=shown)[0]
    assert first.title == "web is not started: the cluster is waiting until it has seen blue"


def test_a_clone_that_runs_everywhere_and_is_promoted_nowhere_has_no_primary(tmp_path):
    shown = status(resources=" Master/Slave Set: dbs [db]\n     Slaves: [ red blue ]\n")
    first = findings(tmp_path, status=shown)[0]
    assert (first.severity, first.resource) == ("error", "db")
    assert first.title.startswith("No instance of dbs (db) is promoted")


@pytest.mark.parametrize(
    ("process", "severity"), [("/usr/sbin/apache2 -k start", "notice"), ("/usr/sbin/sshd -D", "error")]
)
def test_a_service_that_died_in_maintenance_is_dead_whatever_the_status_shows(tmp_path, process, severity):
    node = tmp_path / "red"
    node.mkdir()
    (node / "crm_mon.txt").write_text(status(resources=WEB.format("Started red (unmanaged)")))
    (node / "crm_configure.txt").write_text(PRIMITIVES.format(db="") + "property maintenance-mode=true\n")
    (node / "sysstats.txt").write_text(f"$ ps axww\n    PID USER     COMMAND\n    812 root     {process}\n")
    [maintenance] = [finding for finding in diagnosed(tmp_path) if "maintenance" in finding.title]
    assert maintenance.severity == severity
    assert ("web on red is not running" in maintenance.title) == (severity == "error")


@pytest.mark.parametrize(
    ("web", "severity", "title"),
    [
        ("Stopped (disabled)", "notice", "web is stopped because target-role of web is Stopped"),
        ("Stopped (unmanaged)", "error", "web is not started: web is not managed (is-managed=false, or maintenance)"),
        ("Stopped", "warning", "web is stopped, though no operation is listed as failed"),
    ],
)
def test_a_status_alone_gives_the_known_reasons_why_a_resource_is_down(tmp_path, web, severity, title):
    [first, *_] = findings(tmp_path, status=status(resources=WEB.format(web) + DB.format("Started red")))
    assert (first.severity, first.title) == (severity, title)


def test_what_waits_for_a_resource_that_failed_is_named_with_it(tmp_path):
    configuration = PRIMITIVES.format(db="") + "colocation together inf: web db\n"
    failed = (
        "\nFailed Actions:\n* db_start_0 on red 'unknown error' (1): call=9, status=complete, exitreason='no disk',\n"
    )
    shown = status(resources=WEB.format("Stopped") + DB.format("Stopped"))
    first = findings(tmp_path, crm=configuration, status=shown + failed)[0]
    assert first.resource == "db"
    assert "db and web are not running anywhere." in first.cause


NOT_RUNNING = {
    "pcs": "Error: cluster is not currently running on this node\n",
    "crm_mon 2.1": "crm_mon: Error: cluster is not available on this node\n",
    "crm_mon 1.1": "Connection to cluster failed: Transport endpoint is not connected\n",
    "crm_mon XML": """<pacemaker-result api-version="2.25" request="crm_mon --output-as=xml">
  <status code="102" message="Not connected">
    <errors><error>crm_mon: Connection to cluster failed: Connection refused</error></errors>
  </status>
</pacemaker-result>
""",
}


@pytest.mark.parametrize("answer", NOT_RUNNING.values(), ids=NOT_RUNNING)
def test_a_status_command_without_an_answer_shows_that_the_cluster_does_not_run_there(tmp_path, answer):
    found = findings(tmp_path, status=answer)
    assert [(finding.severity, finding.title) for finding in found] == [
        ("error", "The cluster is not running on the node that was queried")
    ]
    [quoted] = found[0].evidence
    assert "cluster" in quoted.text or "CIB" in quoted.text
    assert quoted.text in answer.splitlines()


def test_one_node_without_a_cluster_is_no_outage_where_another_shows_its_state(tmp_path):
    found = findings(tmp_path, one=NOT_RUNNING["pcs"], other=status(resources=WEB.format("Started red")))
    assert [finding.title for finding in found if finding.severity == "error"] == []


def test_votes_that_are_missing_are_counted(tmp_path):
    (tmp_path / "quorum.txt").write_text(
        "Quorum information\n------------------\nQuorate:          No\n\nVotequorum information\n----------------------\n"
        "Expected votes:   4\nHighest expected: 4\nTotal votes:      2\nQuorum:           3 Activity blocked\n"
    )
    [finding] = diagnosed(tmp_path)
    assert (finding.severity, finding.title) == ("error", "No resource is started: this partition has no quorum")
    assert "corosync expects 4 votes but has 2" in finding.cause


def test_a_standby_counts_from_its_last_beginning(tmp_path):
    states = (("08:00", "in standby-mode"), ("08:10", "online"), ("09:30", "in standby-mode"))
    log = "".join(
        f"May  4 {time}:00 red pacemaker-schedulerd[9]: info: Node blue is {state}\n" for time, state in states
    )
    (tmp_path / "messages").write_text(log)
    (tmp_path / "status.txt").write_text(status("Node blue: standby\nOnline: [ red ]", WEB.format("Started red")))
    assert "blue has been in standby since some time between 08:10:00 and 09:30:00" in diagnosed(tmp_path)[0].title


def test_a_colocation_with_a_disabled_resource_is_not_called_an_order(tmp_path):
    configuration = PRIMITIVES.format(db=" meta target-role=Stopped") + "colocation together inf: web db\n"
    shown = status(resources=WEB.format("Stopped") + DB.format("Stopped"))
    first = findings(tmp_path, crm=configuration, status=shown)[0]
    assert first.title == "web is not started: a colocation requires db, which is disabled"
