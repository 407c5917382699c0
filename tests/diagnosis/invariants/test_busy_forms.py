"""A bundle from the labs gives the same answer with the noise and the old blemishes of a cluster in production.

Both forms are seeded by the bundle's name.  The noise (benchmarks/census/noise.py) must not change the default screen,
except for line numbers and the period covered.  The blemishes must not change the headline, its evidence, the steps
that protect and restore, or the gaps in the files.  They need an undamaged status, and a node that has a system log and
could run resources throughout; other bundles are expected failures.
"""

import re
from collections import defaultdict
from contextlib import contextmanager
from unittest import mock
from xml.etree.ElementTree import ParseError

import pytest

from benchmarks.census.noise import system_logs, with_noise
from ha_report.cluster.nodes.node_system import system_of
from ha_report.cluster.time_tolerances import LOG_LAG, SIGN_TO_FAILURE
from ha_report.common.times import SECOND
from ha_report.facts.all_facts import facts_of
from ha_report.facts.model import FactKind
from ha_report.history.changes import all_changes
from ha_report.history.changes.of_settings import configuration_changes
from ha_report.history.nodes.fencing import fencings
from ha_report.incidents.before_the_logs import is_before_logs
from ha_report.results.trouble_evidence import CLUES_ON_SCREEN
from reports.findings.evidence_parts import with_clues
from reports.findings.labelled_parts import labelled_parts
from reports.terminal import default_view
from reports.terminal.style import Terminal
from tests.diagnosis.invariants.blemishes import DISABLED, OLD, with_blemishes
from tests.diagnosis.invariants.differences import differences
from tests.diagnosis.invariants.distributions import update_manifest
from tests.diagnosis.invariants.redaction import LAB_BUNDLES
from tests.support.all_cases import case_parameter, each_case, turns_of_cases
from tests.support.cluster_data import set_date, unpack_archives
from tests.support.exceptions import excepted_cases, hold_to_list
from tests.support.outside import LISTED

SILENT = (FactKind.ABSENT, FactKind.STALLED, FactKind.HUNG)
COVERED = re.compile(r"(?<= cover )[\d :-]+")  # the noise begins before the logs
LINE_NUMBER = re.compile(r"(?<=log|txt):\d+")


@contextmanager
def changed(case, change):
    """Give the diagnosis of a case after `change` has turned the files of each bundle into others."""
    with case.copy() as folder:
        unpack_archives(folder)
        for bundle in filter(lambda path: path.is_dir(), folder.glob("*/*")):
            files = {str(path.relative_to(bundle)): path.read_bytes() for path in bundle.rglob("*") if path.is_file()}
            for name, content in change(files).items() - files.items():
                (bundle / name).unlink()  # crm report links equal files
                (bundle / name).write_bytes(content)
            if "manifest.json" in files:
                update_manifest(bundle)
        set_date(folder)
        with case.read(folder) as diagnosed:
            yield diagnosed


def silences_in(data):
    """Return when each node may have been down or frozen.  A line at such a time would be news."""
    spans = defaultdict(list)
    for fact in facts_of(data, *SILENT, FactKind.BOOTED):
        if fact.time_us:
            end_us = fact.span[1] if fact.kind in SILENT else fact.time_us + SECOND
            begin_us = (fact.begin.earliest_us or fact.time_us - SIGN_TO_FAILURE) - SECOND
            spans[fact.node].append((begin_us / SECOND, end_us / SECOND))
    return spans


def end_of_earlier_history(data):
    """Return a time after the boots, fencings and failures that only lists record.  Logs from then would tell of them."""
    times_us = [fact.time_us for fact in facts_of(data, FactKind.FAILED, FactKind.DOWN)]
    times_us += [result.time_us for fencing in fencings(data) for result in fencing.results]
    times_us += [boot.first_us for node in data.nodes for boot in system_of(data, node.name).boots[1:]]
    earlier = (time_us for time_us in times_us if is_before_logs(data, time_us))
    return (max(earlier, default=0) + LOG_LAG) / SECOND


def screen_without_line_numbers(case):
    """The screen is so wide that longer numbers wrap no line."""
    lines = default_view.lines(case.report, Terminal(width=1000))
    return [" ".join(COVERED.sub("", LINE_NUMBER.sub("", line)).split()) for line in lines]


def changed_by_noise(case):
    with changed(case, dict) as unpacked:  # so that both have the same paths, and the same notes on the input
        quiet = screen_without_line_numbers(unpacked)
    silences, since = silences_in(case.data), end_of_earlier_history(case.data)
    with (
        set_up_left_out(case.data),
        changed(case, lambda files: with_noise(files, case.name, silences, since)) as noisy,
    ):
        return differences(quiet, screen_without_line_numbers(noisy))


def core_of_answer(case):
    """Yield the headline, its evidence, the steps that protect and restore, and the gaps in the files."""
    answer = case.report.answer
    if finding := answer.headline.finding:
        yield answer.headline.sentence, answer.headline.confidence
        for group in with_clues(labelled_parts(finding), finding, CLUES_ON_SCREEN, has_bystanders=False):
            yield from ((group.label, part.sentence) for part in group.parts)
    for step in answer.plan:
        if step.purpose.name in ("PROTECT", "RESTORE"):
            yield step.sentence, *(command.text for command in step.all_commands)
    yield from answer.gaps


def steady_nodes(data):
    """Return the nodes that could run a resource throughout."""
    troubled = {fact.node for fact in facts_of(data, FactKind.ABSENT, FactKind.STANDBY, FactKind.FENCED)}
    return sorted(node.name for node in data.nodes if node.state == "online" and node.name not in troubled)


def set_up_left_out(data):
    """A lab was installed minutes before its incident.  With an older history, that would rightly be a change."""
    begin_us = all_changes._input_begin_us(data)  # noqa: SLF001
    set_up_us = all_changes._end_of_set_up_us(data, configuration_changes(data)[1])  # noqa: SLF001
    return mock.patch.multiple(all_changes, _input_begin_us=lambda _: begin_us, _end_of_set_up_us=lambda *_: set_up_us)


def changed_by_blemishes(case):
    # Where no service was interrupted, a fence device that fails is rightly the news.
    has_timeouts = any(each.downtimes for each in case.report.incidents)
    hosts = []

    def blemished(files):
        hosts[:] = [node for node in steady_nodes(case.data) if system_logs(files, node)]
        try:
            return with_blemishes(files, case.name, hosts[0], has_timeouts=has_timeouts) if hosts else files
        except ParseError:
            pytest.xfail("nothing can be added to a status whose XML is damaged")

    with set_up_left_out(case.data), changed(case, blemished) as worn:
        if not hosts:
            pytest.xfail("no node with a system log could have run the added resources throughout")
        assert OLD in {each.resource for each in worn.data.failed_operations}
        assert DISABLED in {each.id for each in worn.data.resources}
        return differences(core_of_answer(case), core_of_answer(worn))


FORMS = {"noise": changed_by_noise, "blemishes": changed_by_blemishes}


def parameters():
    names = [name for name in LAB_BUNDLES if not name.startswith("field/busy/")]
    for form in FORMS:
        for name, turns in turns_of_cases(names, form, variant=form).items():
            row = case_parameter(name, form, marks=[turns.mark])
            yield row._replace(id=f"{name}-{form}")


@pytest.mark.long
@pytest.mark.parametrize(("case", "form"), [*parameters()], indirect=["case"])
def test_a_busy_cluster_gives_the_same_answer(case, form):
    hold_to_list(form, case.name, FORMS[form](case))


@each_case(["field/live/node-reset"])
def test_a_fence_device_that_works_again_does_not_displace_the_loss_of_a_node(case):
    assert case.report.answer.headline.finding.rule == "node-lost"
    assert not changed_by_blemishes(case)


def test_each_exception_names_a_bundle():
    assert excepted_cases(*FORMS) <= {*LAB_BUNDLES, *LISTED}
