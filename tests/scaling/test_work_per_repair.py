"""Many repairs, and many values that differ between the nodes, take the same work each."""

from collections import Counter
from pathlib import Path
from types import CodeType

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.diagnosis.impact.untested_repairs import steps_after_shared_repair
from ha_report.history.operations.folded_failures import failures_at
from tests.diagnosis.causes.two_nodes import CONFIGURATION, failed_start, paths, result
from tests.incidents.pacemaker_lines import said
from tests.reports.postmortem import shop_cluster
from tests.reports.postmortem.shop_cluster import failed_restart, operation, sudo
from tests.scaling.line_counts import faster_than_linear, lines_run
from tests.support.cluster_data import data_of
from tests.support.timed_logs import line

SHOP = [text.replace("Dummy", "Dummy params state=/etc/shop.conf") for text in shop_cluster.CONFIGURATION]


def repaired_on_both_nodes(second: int) -> list[str]:
    """Return the lines in which shop fails to start on both nodes, gets the same repair on each, and is back on node01."""
    log = [*failed_restart(second), *operation(second + 6, "start", "node02", "error")]
    log += operation(second + 8, "stop", "node02")
    for node, failed, repaired in (("node01", 2, 100), ("node02", 6, 300)):
        cleared = f"Setting fail-count-shop#start_0[{node}]: INFINITY -> (unset)"
        log += [
            line(second + failed, "Dummy(shop)[5]: ERROR: cannot parse /etc/shop.conf", node),
            sudo(second + repaired, "vi /etc/shop.conf", node),
            said(second + repaired + 10, cleared, "attrd", node="node02"),
        ]
    return [*log, *operation(second + 120, "start", "node01")]


def test_a_shared_repair_is_not_compared_with_all_failures_runs_and_changes(tmp_path: Path) -> None:
    def work(count: int) -> Counter[CodeType]:
        seconds = (
            6000 + 1000 * number + 130 * number**2 for number in range(count)
        )  # else the repair looks like a job
        log = [text for second in seconds for text in repaired_on_both_nodes(second)]
        (folder := tmp_path / str(count)).mkdir()
        shop_cluster.bundle(folder, *log, configuration=SHOP)
        with data_of(folder) as data, lines_run() as counts:
            steps = [steps_after_shared_repair(data, [failure]) for failure in failures_at(data, "shop", "node02")]
        assert len(steps) == count
        assert all("got the same repair" in step.sentence for (step,) in steps)
        return counts

    quadratic = faster_than_linear(work(5), work(20), least=50)
    assert [code for code in quadratic if code.co_filename.endswith("untested_repairs.py")] == []


def moved_directories(folder: Path, count: int, error: str) -> Path:
    """Write two nodes whose configurations name `count` directories; node02 names other ones, which it lacks."""
    nodes = (
        ("node01", "site", result(1, "node01", "start", "ok") + result(4, "node01", "stop", "ok")),
        ("node02", "old", failed_start("node02", error)),
    )
    for node, name, log in nodes:
        settings = "".join(f"root{number} /opt/{name}{number};\n" for number in range(count))
        rows = (row for number in range(count) for row in (f"/opt/site{number} drwxr-xr-x root", f"/opt/old{number}"))
        texts = {
            "messages": log,
            "crm_configure.txt": CONFIGURATION.format("color=red"),
            "paths.txt": paths(*rows),
            "service_config.txt": f"# ha-report: service-config\n\n==> /etc/tally/tally.conf\n{settings}",
        }
        (folder / node).mkdir(parents=True)
        for file, text in texts.items():
            (folder / node / file).write_text(text)
    return folder


@pytest.mark.long
@pytest.mark.parametrize("error", ["/opt/old1: No such file or directory", "No such file or directory"])
def test_a_differing_value_is_not_compared_with_all_faults(error: str, tmp_path: Path) -> None:
    def work(count: int) -> Counter[CodeType]:
        with data_of(moved_directories(tmp_path / str(count), count, error)) as data, lines_run() as counts:
            findings = findings_of(data)
        assert "/opt/old1" not in error or "where node01 has" in findings[0].title
        return counts

    work(2)  # fills the caches of the process
    assert faster_than_linear(work(10), work(40), least=300) == {}
