"""Of several clusters in the same files, the report is on the one with the trouble, and names the others."""

import json

import pytest
from click.testing import CliRunner

import ha_report
from ha_report.commands.main import main
from tests.support.all_cases import FIELD


def cluster(first, second, *, minute=1, stop="ok"):
    """Return the lines of two nodes; app starts on the second, stops there with this result, and moves if it can."""
    rows = [(host, f"notice: Node {node} state is now member") for host in (first, second) for node in (first, second)]
    rows += [(second, f"notice: Result of start operation for app on {second}: ok")]
    rows += [(second, f"notice: Result of stop operation for app on {second}: {stop}")]
    rows += [(first, f"notice: Result of start operation for app on {first}: ok")] * (stop == "ok")
    return [
        f"2026-11-23T02:0{minute}:0{second}+00:00 {host} pacemaker-controld[7]:  {message}\n"
        for second, (host, message) in enumerate(rows)
    ]


SHOP, MAIL = cluster("shop1", "shop2", stop="error"), cluster("mail1", "mail2", minute=2)


@pytest.fixture
def central(tmp_path):
    path = tmp_path / "central.log"
    path.write_text("".join(SHOP + MAIL))
    return path


def run(*arguments):
    return CliRunner().invoke(main, list(map(str, arguments)))


def nodes(*sources, **options):
    return [node.name for node in ha_report.load(*sources, **options).incident.nodes]


@pytest.mark.parametrize("lines", [SHOP + MAIL, cluster("web1", "web2", minute=0) + SHOP])
def test_the_report_is_on_the_cluster_with_the_trouble(tmp_path, lines):
    (tmp_path / "central.log").write_text("".join(lines))
    assert nodes(tmp_path) == ["shop1", "shop2"]


def test_the_answer_says_that_there_is_another_cluster_and_a_note_names_it(central):
    text = " ".join(run("show", central).output.split())
    assert "Only the cluster of shop1 and shop2, one of 2 in these files" in text
    assert "The cluster of mail1 and mail2 is not covered here; --cluster mail1 reports on it." in text
    assert "to mail" not in text


def test_an_option_chooses_the_cluster_by_a_node_and_the_trouble_of_the_other_is_named(central):
    assert nodes(central, cluster="mail2") == ["mail1", "mail2"]
    assert "shop1 and shop2 also had problems" in " ".join(run("show", "--cluster", "mail2", central).output.split())


def test_an_unknown_cluster_is_refused_with_the_available_ones(central, tmp_path):
    result = run("analyze", "--cluster", "web1", central, "-o", tmp_path / "report")
    assert (result.exit_code, "one of these: mail1, shop1" in result.output) == (1, True)


def test_with_one_cluster_the_option_must_name_it(tmp_path):
    (tmp_path / "log").write_text("".join(SHOP))
    assert [run("show", "--cluster", name, tmp_path).exit_code for name in ("shop2", "mail1")] == [0, 1]


def status(*names):
    return f"Current DC: {names[0]} - partition with quorum\nOnline: [ {' '.join(names)} ]\n"


def test_the_files_of_the_other_cluster_are_listed_as_such(tmp_path):
    for name, text in {"shop": SHOP, "mail": MAIL, "mail-status": [status("mail1", "mail2")]}.items():
        (tmp_path / name).write_text("".join(text))
    data = ha_report.load(tmp_path).incident
    assert [entry.path for entry in data.inputs if entry.skipped == "of another cluster"] == ["mail", "mail-status"]
    assert not data.snapshots


def test_partitions_that_a_status_lists_together_are_one_cluster(central):
    (central.parent / "status").write_text(status("shop1", "shop2", "mail1", "mail2"))
    assert len(nodes(central.parent)) == 4


def test_nodes_that_name_only_themselves_may_be_cut_off_and_stay_together(tmp_path):
    (tmp_path / "log").write_text("".join(cluster("node01", "node01") + cluster("node02", "node02")))
    assert nodes(tmp_path) == ["node01", "node02"]


def test_the_nodes_of_the_other_cluster_get_pseudonyms_too(tmp_path):
    (tmp_path / "a").write_text("".join(SHOP))
    (tmp_path / "b").write_text("".join(cluster("heron", "egret")))
    run("analyze", "--anonymize", tmp_path / "a", tmp_path / "b", "-o", tmp_path / "report")
    report = (tmp_path / "report/report.md").read_text()
    assert ("is not covered here" in report, "heron" in report, "egret" in report) == (True, False, False)


def test_the_central_log_from_the_field_shows_the_outage(tmp_path):
    run("analyze", FIELD["field/small/two-clusters-in-one-log"], "-o", tmp_path / "report")
    report = json.loads((tmp_path / "report/report.json").read_text())
    assert [outage["resource"] for outage in report["state"]["outages"]] == ["r_app"]


def namesakes(folder, second_host, pid, *more):
    """Write a log in which web fails to start on oak.prod.example, and then starts on a host that is also called oak."""
    result = "notice: Result of start operation for web on oak"
    lines = [
        *more,
        f"oak.prod.example pacemaker-controld[7]: {result}: error",
        f"{second_host} pacemaker-controld[{pid}]: {result}: ok",
    ]
    text = "".join(f"2026-11-23T02:00:0{second}+00:00 {line}\n" for second, line in enumerate(lines))
    (folder / "messages").write_text(text)
    return folder


def test_hosts_with_one_name_in_two_domains_are_of_two_clusters(tmp_path):
    namesakes(tmp_path, "oak.test.example", 8, "oak.test.example web[5]: FATAL: the licence has expired")
    text = " ".join(run("show", tmp_path).output.split())
    assert "May be down: web" in text
    assert "--cluster test.example" in text
    assert "licence" not in text
    assert nodes(tmp_path) == ["oak"]
    for name in ("test.example", "oak.test.example"):
        assert ha_report.load(tmp_path, cluster=name).failed_operations.empty


@pytest.mark.parametrize(("host", "pid"), [("oak.admin.example", 7), ("oak.localdomain", 8), ("oak", 8)])
def test_one_host_may_log_under_two_names(tmp_path, host, pid):
    text = run("show", namesakes(tmp_path, host, pid)).output
    assert "--cluster" not in text
    assert "May be down" not in text
    assert nodes(tmp_path) == ["oak"]


def test_the_nodes_of_one_cluster_may_differ_only_in_their_domains(tmp_path):
    (tmp_path / "messages").write_text("".join(cluster("db.east.example", "db.west.example")).replace("[7]", "[8]", 2))
    assert nodes(tmp_path) == ["db.east.example", "db.west.example"]
