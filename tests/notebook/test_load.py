"""`ha_report.load`, for Python and notebooks."""

import dataclasses
import re
import subprocess
import sys

import pytest

import ha_report
from ha_report.errors import UserError
from tests.support.all_cases import FIELD
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

DEMO = ROOT / "ha_report/demo/nic"


@pytest.fixture(scope="module")
def loaded():
    return ha_report.load(DEMO)


def test_tables_are_frames_with_times_in_utc(loaded):
    for name in ("events", "failed_operations", "findings"):
        frame = getattr(loaded, name)
        assert len(frame)
        assert str(frame["time"].dtype) == "datetime64[us, UTC]"
    assert str(loaded.placement["from"].dtype) == str(loaded.downtime["to"].dtype) == "datetime64[us, UTC]"


def test_the_table_of_facts_has_the_failure_with_its_count_and_bounds(loaded):
    [failed] = loaded.facts.query("kind == 'failed'").to_dict("records")
    assert (failed["resource"], failed["node"], failed["count"]) == ("r_ip", "node02", 1)
    assert failed["begin_earliest"] <= failed["begin_latest"]
    assert str(loaded.facts["begin_latest"].dtype) == "datetime64[us, UTC]"


def test_a_failed_operation_has_its_lines(loaded):
    [failed] = loaded.failed_operations.to_dict("records")
    assert (failed["resource"], failed["operation"], failed["rc"]) == ("r_ip", "start", 1)
    assert all((DEMO / source.file).is_file() for source in failed["sources"])


def test_the_root_cause_comes_first(loaded):
    assert loaded.findings["rule"].iloc[0] == "ipaddr2-no-route"
    assert loaded.findings["evidence"].iloc[0][0].text, "its lines were read before the files were closed"


def test_whole_numbers_stay_whole_where_one_is_missing(loaded):
    assert str(loaded.failed_operations["interval_ms"].dtype) == "Int64"


def test_placement_shows_which_node_ran_what(loaded):
    [stay] = loaded.placement.to_dict("records")
    assert (stay["resource"], stay["node"], stay["role"]) == ("r_ip", "node01", "Started")


def test_a_bundle_without_failures_has_the_same_columns(loaded):
    quiet = ha_report.load(ROOT / "tests/data/rules/quiet/healthy")
    for name in ("failed_operations", "findings", "placement", "downtime", "inputs"):
        assert list(getattr(quiet, name).columns) == list(getattr(loaded, name).columns)


def test_the_time_window_is_respected(loaded):
    late = ha_report.load(DEMO, begin="2026-11-23T02:01:35Z")
    assert late.events["time"].min() >= loaded.failed_operations["time"].iloc[0].floor("s")
    assert 0 < late.events["time"].notna().sum() < loaded.events["time"].notna().sum()


WRONG = {
    "nothing": ((), {}),
    "what is not there": (("no-such-bundle",), {}),
    "a zone that is none": ((DEMO,), {"timezone": "Mars/Olympus"}),
    "a time that is none": ((DEMO,), {"begin": "some day"}),
}


@pytest.mark.parametrize(("sources", "options"), WRONG.values(), ids=WRONG)
def test_invalid_arguments_raise_a_user_error(sources, options):
    with pytest.raises(UserError):
        ha_report.load(*sources, **options)


def test_a_notebook_shows_it_without_running_what_a_log_says(loaded):
    shown = loaded._repr_html_()
    assert shown.startswith(f"<p><b>halab</b>: {len(loaded.events)} events, 1 failed operation</p>")
    assert "<script" not in shown


def test_the_prompt_shows_a_summary(loaded):
    first, *findings, tables = repr(loaded).splitlines()
    assert first == f"<Loaded halab: {len(loaded.events)} events, 1 failed operation>"
    assert findings[0].startswith("  error: r_ip could not start")
    assert tables.startswith("Tables: incidents, events, failed_operations, findings")


def test_the_summary_stays_short_and_tells_of_unread_parts(loaded):
    many = dataclasses.replace(loaded, conclusions=loaded.conclusions[:1] * 100, problems=("damaged",))
    assert repr(many).splitlines()[6:8] == [
        "  and 95 more in .findings",
        "  Not everything could be read: see .problems",
    ]


def test_an_unknown_attribute_raises_the_usual_error():
    with pytest.raises(AttributeError, match="no attribute 'lod'"):
        ha_report.lod  # noqa: B018 - asking for it is the point


EXAMPLES = re.findall(r"```python\n(.*?)```", (ROOT / "docs/python.md").read_text(), re.DOTALL)


@pytest.mark.long
def test_the_examples_of_the_documentation_run():
    """One after the other, as in one notebook."""
    assert len(EXAMPLES) >= 3
    done = subprocess.run(
        [sys.executable, "-c", "\n".join(EXAMPLES)], check=False, capture_output=True, text=True, cwd=ROOT
    )
    assert done.returncode == 0, done.stderr
    assert "oncall changed the owner of /var/lib/shop" in done.stdout
    assert "Empty DataFrame" not in done.stdout


def test_a_notebook_shows_a_summary_of_the_data(loaded):
    shown = repr(loaded.incident)
    assert shown.startswith("<ClusterData ")
    assert f"{len(loaded.events)} events" in shown
    assert len(shown) < 200


def test_the_downtime_of_a_failed_restart_begins_with_its_stop():
    downtime = ha_report.load(*FIELD["field/services/kea-password-rotated"].iterdir()).downtime
    assert f"{downtime.set_index('resource').loc['dhcp', 'from']:%T}" == "12:19:15"
