"""The edit of a service's own file that preceded a failed start whose cause is not known, and the step that undoes it.

sudo's log alone is enough for this.
"""

import posixpath
import shlex
from collections.abc import Iterator
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.model.changes import COMMAND, EDITORS, FILE, Change
from ha_report.cluster.nodes.node_paths import cluster_mounts, is_below, is_log_path, is_volatile
from ha_report.cluster.service_names import matches_program_name
from ha_report.cluster.time_tolerances import RECENT_PAST
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repairs
from ha_report.diagnosis.cause import Decision
from ha_report.diagnosis.causes.triggers.model import Trigger
from ha_report.diagnosis.symptom_match import classify_message
from ha_report.evidence.activities import Activity, changes_on_node
from ha_report.history.failure_onset import onset_of
from ha_report.history.operations.failed_and_healthy_periods import last_good_run
from ha_report.logs.lines.named_things import Error
from ha_report.results.step import Purpose, Step, StepKind, Steps

_EDITS_IN_PLACE = lazy_compile(r"sed (?:.* )?(?:-[a-zA-Z]*i|--in-place)|tee ")
_COPY_TOOLS = ("cp", "mv", "install")
_WORKING_COPY = lazy_compile(r"^/(?:tmp|var/tmp|root|home)/|(?:\.(?:bak|old|orig|save|tmp)|~|[._-]\d{4}[\d-]*)$")
_SHORTEST_STEM = 5
_ERRORS_OF_NODE = frozenset({Error.NO_SPACE, Error.READ_ONLY, Error.EXHAUSTED, Error.LOCKED, Error.LIBRARY})


def own_file_triggers(data: ClusterData, decision: Decision) -> list[Trigger]:
    """Return the last edit of the service's only file that was edited since the service last started on the node."""
    trouble, node = decision.trouble, decision.trouble.node
    if node is None or trouble.time_us is None or trouble.operation != "start" or not _may_lie_in_file(decision):
        return []
    onset_us = onset_of(data, trouble.resource, trouble.time_us)
    edits = {}
    for change in changes_on_node(data, node):
        if onset_us - RECENT_PAST < change.time_us <= onset_us:
            for path in _edited_paths(change):
                if _is_own_file(decision, path) and not _has_started_with(data, decision, change, path):
                    edits[path] = change
    if len(edits) != 1:
        return []
    path, change = edits.popitem()
    clause = Phrase("{user} edited {subject}", user=change.user, subject=path)
    return [Trigger(Activity(path, clause, change.time_us, change=change), is_setting=True, edited_file=path)]


def _may_lie_in_file(decision: Decision) -> bool:
    if decision.cause.basis.names_cause or decision.fact:
        return False
    quotation = decision.cause.quotation
    return quotation is None or classify_message(quotation.words).errors.isdisjoint(_ERRORS_OF_NODE)


def _edited_paths(change: Change) -> Iterator[str]:
    paths = change.written_paths
    if (change.kind, change.effect) == (FILE, "modified") and change.user:
        yield change.subject
    elif change.kind == COMMAND and change.subject in _COPY_TOOLS:
        yield from (path for path in paths[-1:] if "." in posixpath.basename(path))
    elif change.kind == COMMAND and (change.subject in EDITORS or _EDITS_IN_PLACE.match(change.command_text)):
        yield from paths


def _is_own_file(decision: Decision, path: str) -> bool:
    if _WORKING_COPY.search(path) or is_log_path(path) or is_volatile(path):
        return False
    is_named = decision.cause.quotation is not None and path in decision.cause.quotation.words
    names = decision.trouble.speakers
    stems = tuple(name for name in names if len(name) >= _SHORTEST_STEM)  # postgres has postgresql.conf
    return is_named or any(matches_program_name(part, names) or part.startswith(stems) for part in path.split("/"))


def _has_started_with(data: ClusterData, decision: Decision, change: Change, path: str) -> bool:
    trouble = decision.trouble
    node = None if is_below(path, *cluster_mounts(data)) else trouble.node
    run = last_good_run(data, trouble.resource, node, trouble.time_us)
    return run is not None and run.begin_us > change.time_us


def with_step_to_undo_edit(data: ClusterData, steps: Steps, path: str, decision: Decision) -> Steps:
    """Put the undoing of the edit of `path` before the clean-up, with the repairs among `steps` as its alternatives."""
    trouble = decision.trouble
    if trouble.lasts is False:
        return steps
    cures = [step for step in steps if step.kind is StepKind.TASK and step.purpose is Purpose.REPAIR]
    cures = [step for step in cures if not step.is_clean_up]
    first = [step for step in steps if step.kind is StepKind.CAUTION]
    searches = [step for step in steps if step.kind is StepKind.SEARCH]
    rest = [step for step in steps if step not in (*cures, *first, *searches)]
    if decision.cause.quotation is None:  # the service's own log may tell what is wrong with the edit
        return *first, *searches, *cures, _step_to_undo(data, decision, path), *rest
    if len(cures) != 1:
        return *first, _step_to_undo(data, decision, path), *map(_if_edit_stays, cures), *rest
    return *first, _step_to_undo(data, decision, path).or_else(_if_edit_stays(cures[0])), *rest


def _if_edit_stays(step: Step) -> Step:
    return replace(step, sentence=Phrase("If the edit is right: {step}", step=step.sentence))


def _step_to_undo(data: ClusterData, decision: Decision, path: str) -> Step:
    trouble = decision.trouble
    run = last_good_run(data, trouble.resource, None, trouble.time_us)
    words = {"path": path, "node": trouble.node, "resource": trouble.resource}
    if not is_below(path, "/etc", "/opt", "/usr"):
        return Step(
            Phrase("Undo or correct the edit of {path}, on {node} or where its file system is mounted now.", **words)
        )
    if run is None or run.node in (None, trouble.node):
        return Step(Phrase("Undo or correct the edit of {path} on {node}.", **words))
    sentence = Phrase(
        "Undo or correct the edit of {path} on {node}. This shows how it differs from the file on {peer}, where {resource}"
        " last ran:",
        peer=run.node,
        **words,
    )
    return Step(
        sentence, (repairs.COMPARE_WITH.fill(peer=run.node, remote=shlex.quote(path), path=path).on(trouble.node),)
    )
