"""Of many scheduler inputs, those that add nothing to the logs stay unopened, and no answer changes."""

import bz2
import json
from datetime import UTC, datetime
from pathlib import Path

import pytest

from ha_report.cluster.model.core import IDLE_INPUT
from ha_report.reading.read_sources import read_cluster_data
from parsers import read
from tests.support.outputs import printed
from tests.support.scheduler_inputs import BEGIN_S, history, meta, node, primitive, scheduler_input, write_inputs

COUNT, STEP_S = 130, 600
EDITED, FAILED = 21, 40  # the first input with another configuration, and the one that shows a failure
LATEST = set(range(80, COUNT + 1))
NEEDED = {1, EDITED - 1, EDITED, FAILED, *LATEST}
SCHEDULER = "pacemaker-schedulerd[95]"


def line(number, host, program, text):
    time = datetime.fromtimestamp(BEGIN_S + number * STEP_S, UTC).isoformat()
    return f"{time} {host} {program}: {text}\n"


def result(number, host, operation, text):
    message = f"notice: Result of {operation} operation for app on {host}: {text}"
    return line(number, host, "pacemaker-controld[96]", message)


def text_of(number, attributes=()):
    is_edited = number >= EDITED
    app = primitive("app", meta("app", "priority", "1") if is_edited else "")
    red = node("red", history("app"), attributes=[("load", number), *attributes])
    text = scheduler_input(app, red, node("blue"), after_s=number * STEP_S)
    return text.replace(b'epoch="3"', b'epoch="4"') if is_edited else text


def attribute(number, name, value):
    return line(number, "red", "pacemaker-attrd[94]", f"notice: Setting {name}[red]: (unset) -> {value}")


def red_log(name_of=lambda number: number, remark="", attributes=((0, "load", 0),)):
    yield from (attribute(*each) for each in attributes)
    yield result(0, "red", "start", "ok")
    for number in range(1, COUNT + 1):
        if number == FAILED:
            yield result(number, "red", "monitor", "not running")
            yield result(number, "red", "stop", "ok")
            yield result(number, "red", "start", "ok")
        if remark:
            yield line(number, "red", SCHEDULER, remark)
        saved = f"/var/lib/pacemaker/pengine/pe-input-{name_of(number)}.bz2"
        yield line(number, "red", SCHEDULER, f"notice: Calculated transition {number}, saving inputs in {saved}")


def write_blue_log(bundle, first):
    (bundle / "blue").mkdir(exist_ok=True)
    member = "pacemaker-controld[96]", "notice: Node blue state is now member"
    (bundle / "blue/messages").write_text(line(first, "blue", *member) + line(COUNT, "blue", *member))


def replace_input(bundle, number, text):
    (bundle / f"red/pengine/pe-input-{number}.bz2").write_bytes(bz2.compress(text))


@pytest.fixture
def bundle(tmp_path):
    folder = tmp_path / "bundle"
    write_inputs(folder / "red/pengine", map(text_of, range(1, COUNT + 1)))
    (folder / "red/messages").write_text("".join(red_log()))
    write_blue_log(folder, first=0)
    return folder


def numbers_read(bundle):
    with read_cluster_data([str(bundle)], None, lambda _: None, skips_idle_inputs=True) as (data, _):
        read_files = {snapshot.file for snapshot in data.snapshots}
        assert all(entry.skipped for entry in data.inputs if "pengine" in entry.path and entry.path not in read_files)
        return {int(snapshot.input_name.rpartition("-")[2]) for snapshot in data.snapshots}


def test_the_first_the_latest_and_those_at_an_edit_or_a_failure_are_read(bundle):
    assert numbers_read(bundle) == NEEDED


def test_most_idle_inputs_are_not_even_opened(bundle, monkeypatch):
    opened, open_path = set(), Path.open

    def noting_open(path, *arguments, **settings):
        opened.add(path)
        return open_path(path, *arguments, **settings)

    monkeypatch.setattr(Path, "open", noting_open)
    printed("show", bundle)
    assert len(NEEDED) <= sum(path.suffix == ".bz2" for path in opened) < len(NEEDED) + 15


@pytest.mark.parametrize(
    "command",
    ["show IN", "show --format json IN", "list --format json IN", "why IN app", "audit IN", "diff IN IN"],
)
def test_the_output_is_that_of_all_inputs(bundle, monkeypatch, command):
    arguments = [bundle if word == "IN" else word for word in command.split()]
    without_idle = printed(*arguments)
    monkeypatch.setattr(read, "_FEW_INPUTS", COUNT)
    assert without_idle == printed(*arguments)


def test_why_opens_the_input_of_the_time_that_is_asked_for(bundle):
    time = datetime.fromtimestamp(BEGIN_S + 60 * STEP_S + 5, UTC).isoformat()
    answer = json.loads(printed("why", bundle, "app", "--at", time, "--format", "json"))
    assert answer["file"] == "red/pengine/pe-input-60.bz2"


def test_a_stored_report_has_all_inputs(bundle, tmp_path):
    printed("analyze", bundle, "--output", tmp_path / "report")
    assert IDLE_INPUT not in (tmp_path / "report/report.json").read_text()
    assert IDLE_INPUT not in printed("show", "--all", bundle)


@pytest.mark.parametrize("is_logged", [False, True])
def test_a_secret_in_a_node_attribute_of_an_idle_time_is_masked(bundle, tmp_path, is_logged):
    word = "Zq7-hunter-xK2"
    replace_input(bundle, 60, text_of(60, [("db-password", word)]))
    (bundle / "red/messages").write_text("".join(red_log(attributes=[(0, "db-password", word)] if is_logged else [])))
    assert (60 in numbers_read(bundle)) is not is_logged
    with (bundle / "red/messages").open("a") as log:
        log.write(line(COUNT, "red", "Dummy(app)[7]", f"ERROR: {word} was refused"))
        log.write(result(COUNT, "red", "monitor", "error"))
    printed("analyze", bundle, "--output", tmp_path / "report")
    stored = (tmp_path / "report/report.json").read_text()
    for text in (stored, printed("lines", bundle), printed("show", bundle)):
        assert "was refused" in text
        assert word not in text


def test_a_secret_from_before_the_only_log_that_records_attributes_is_masked(bundle):
    """Older Pacemakers log attributes only in pacemaker.log, which may be rotated sooner than the syslog."""
    word = "Zq7-hunter-xK2"
    replace_input(bundle, 60, text_of(60, [("db-password", word)]))
    refusal = (
        line(COUNT, "red", "Dummy(app)[7]", f"ERROR: {word} was refused"),
        result(COUNT, "red", "monitor", "error"),
    )
    (bundle / "red/messages").write_text("".join((*red_log(attributes=()), *refusal)))
    (bundle / "red/pacemaker.log").write_text(attribute(70, "load", 70))
    assert "****** was refused" in printed("show", bundle)
    assert numbers_read(bundle) == NEEDED | set(range(1, 71))


def test_inputs_from_before_the_log_of_another_node_are_read(bundle):
    write_blue_log(bundle, first=30)
    assert numbers_read(bundle) == NEEDED | set(range(1, 31))


def test_without_the_log_of_a_node_all_are_read(bundle):
    (bundle / "blue/messages").unlink()
    assert len(numbers_read(bundle)) == COUNT


def test_inputs_that_were_overwritten_after_the_log_ends_are_read(bundle):
    for number in range(1, 11):
        replace_input(bundle, number, text_of(COUNT + number))
    assert numbers_read(bundle) == NEEDED - {80} | set(range(1, 12))


def test_the_numbers_may_begin_again(bundle):
    def name_of(number):
        return (number + 99) % COUNT

    (bundle / f"red/pengine/pe-input-{COUNT}.bz2").unlink()
    for number in range(1, COUNT + 1):
        replace_input(bundle, name_of(number), text_of(number))
    (bundle / "red/messages").write_text("".join(red_log(name_of)))
    assert numbers_read(bundle) == set(map(name_of, NEEDED))


def test_a_remark_that_the_scheduler_repeats_is_routine(bundle):
    remark = "warning: Forcing other away from blue after 1000000 failures (max=1000000)"
    (bundle / "red/messages").write_text("".join(red_log(remark=remark)))
    assert numbers_read(bundle) == NEEDED


def test_a_needed_input_that_is_damaged_is_reported(bundle):
    (bundle / f"red/pengine/pe-input-{FAILED}.bz2").write_bytes(bz2.compress(text_of(FAILED))[:-20])
    assert f"pe-input-{FAILED}.bz2: damaged" in printed("list", bundle)


def test_a_needed_input_that_is_not_all_ascii_is_read(bundle):
    replace_input(bundle, FAILED, text_of(FAILED, [("site", "Zürich")]))
    assert FAILED in numbers_read(bundle)
