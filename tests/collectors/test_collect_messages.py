"""What `collect` says while nodes send, and when they have."""

from datetime import UTC, datetime

import pytest

from collectors.collect import NodeProgress
from collectors.description import description
from collectors.node import ssh_password
from ha_report.commands.collect import collect
from ha_report.commands.collect_options import CollectOptions
from ha_report.commands.collect_progress import ProgressDisplay
from ha_report.commands.collect_result import finish
from ha_report.files.bundle_format import ItemRecord, Manifest, NodeRecord

NOW = datetime(2026, 11, 23, tzinfo=UTC)
STEPS = [
    NodeProgress("node01", "", 0, 0.0),
    NodeProgress("node01", "cib.xml", 99_000, 0.5),
    NodeProgress(
        "node01", "", 100_000, 1.0, NodeRecord("node01", "complete", items=[ItemRecord("cib.xml", "ok", 0, 9)])
    ),
    NodeProgress("node02", "", 0, 6.0, NodeRecord("node02", problem="it does not answer")),
]
LINES = [
    "node01: connecting, 0 kB, 0 s",
    "node01: cib.xml, 99 kB, 0.5 s",
    "node01: done, 1 items, 0.1 MB, 1 s",
    "node02: not collected: it does not answer",
]
RESULT = (
    "Nov 23 02:01:35.575 node01 pacemaker-controld  [96] (log_executor_event) \tnotice: Result of start operation for r_ip on"
    " node01: {} | CIB update 15, graph action confirmed; call=6 key=r_ip_start_0 rc={}\n"
)
STARTED, FAILED = RESULT.format("ok", 0), RESULT.format("error", 1)


@pytest.mark.parametrize(
    ("terminal", "quiet", "verbose", "lines"),
    [
        (False, False, 0, [LINES[0], *LINES[2:]]),
        (False, False, 1, LINES),
        (True, False, 1, LINES),
        (False, True, 0, []),
        (True, True, 0, []),
    ],
)
def test_progress_is_a_line_at_the_begin_and_end_and_verbose_one_for_each_item(capsys, terminal, quiet, verbose, lines):
    board = ProgressDisplay(["node01", "node02"], terminal=terminal, quiet=quiet, verbose=verbose)
    for step in STEPS:
        board.update(step)
    assert capsys.readouterr().err.splitlines() == lines


def test_a_long_wait_is_reported_periodically(capsys):
    board = ProgressDisplay(["node01"], terminal=False, quiet=False, verbose=0)
    for seconds in range(3, 30):
        board.update(NodeProgress("node01", "", 0, seconds, waits_for="the login"))
    assert capsys.readouterr().err.splitlines() == [f"node01: waiting for the login, 0 kB, {at} s" for at in (3, 18)]


@pytest.mark.parametrize(
    ("stopped", "log", "beginnings"),
    [
        ([], STARTED, ["No failed operation"]),
        (["node01", "node02"], STARTED, ["No cluster runs on node01, node02."]),
        (["node01", "node02"], FAILED, ["No cluster runs on node01, node02.", "r_ip could not start on node01"]),
        (["node02"], FAILED, ["r_ip could not start on node01"]),
    ],
    ids=["quiet", "stopped", "failed and stopped", "failed and one stopped"],
)
def test_the_verdict_says_first_if_the_cluster_runs_on_no_node(tmp_path, capsys, stopped, log, beginnings):
    (tmp_path / "came/node01").mkdir(parents=True)
    (tmp_path / "came/node01/pacemaker.log").write_text(log)
    nodes = [
        NodeRecord(
            name,
            "complete",
            items=[ItemRecord("STOPPED", "ok", 0, 29) if name in stopped else ItemRecord("STOPPED", "missing", 127)],
        )
        for name in ("node01", "node02")
    ]
    given = collect.make_context("collect", ["-d", "--lang", "en"]).params
    options = CollectOptions(**{name: given[name] for name in CollectOptions._fields})
    finish(options, tmp_path / "came", tmp_path / "incident", Manifest("1", None, NOW, NOW, NOW, {}, nodes))
    printed = capsys.readouterr().out.splitlines()
    verdict = [line for line in printed if line.startswith(("No ", "r_ip "))]
    assert printed[0] == verdict[0] or len(stopped) < len(nodes)
    assert [line[: len(beginning)] for line, beginning in zip(verdict, beginnings, strict=True)] == beginnings


@pytest.mark.parametrize(("cluster", "line"), [("shop", "  cluster: shop"), (None, "  cluster: unnamed")])
def test_the_description_names_the_cluster(cluster, line):
    assert line in description(Manifest("1", cluster, NOW, NOW, NOW)).splitlines()


def test_an_old_ssh_gets_the_display_without_which_it_asks_for_no_password(tmp_path, monkeypatch):
    monkeypatch.delenv("DISPLAY", raising=False)
    assert ssh_password.askpass_environment("hunter22", str(tmp_path))["DISPLAY"] == ":0"
    assert "hunter22" not in (tmp_path / "askpass").read_text()
