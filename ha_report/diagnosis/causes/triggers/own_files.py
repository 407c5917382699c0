"""The edit of a service's own file that preceded a failed start whose cause is not known, and the step that undoes it.

For a failed stop, only an edit of the init script counts: a running service has already read its other files.
sudo's log alone is enough for this.
"""

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes
from ha_report.cluster.model.changes import Change
from ha_report.cluster.nodes.node_paths import cluster_mounts, is_below, is_log_path, is_volatile
from ha_report.cluster.service_names import matches_program_name
from ha_report.cluster.time_tolerances import RECENT_PAST
from ha_report.common.phrases import listed
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import repairs
from ha_report.diagnosis.cause import Decision
from ha_report.diagnosis.causes.triggers.model import Trigger
from ha_report.diagnosis.symptom_match import classify_message
from ha_report.evidence.absent_agents import agent_file
from ha_report.evidence.activities import Activity, changes_on_node
from ha_report.evidence.edited_paths import edited_paths
from ha_report.evidence.troubles.model import Trouble
from ha_report.history.failure_onset import onset_of
from ha_report.history.operations.failed_and_healthy_periods import last_good_run
from ha_report.logs.lines.named_things import Error
from ha_report.results.step import Purpose, Step, StepKind, Steps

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
            for path in edited_paths(data, change):
                if _is_own_file(decision, path) and not _has_started_with(data, decision, change, path):
                    edits[path] = change
    if len(edits) != 1:
        return []
    path, change = edits.popitem()
    clause = Phrase("{user} edited {subject}", user=change.user, subject=path)
    activity, others = Activity(path, clause, change.time_us, change=change), _other_edits(data, decision, change, path)
    return [Trigger(activity, is_setting=True, edited_file=path, other_edits=tuple(others))]


def init_script_triggers(data: ClusterData, trouble: Trouble) -> list[Trigger]:
    """Return the last edit of the init script whose stop failed in `trouble`, if the service was running at that edit."""
    path = agent_file(trouble.agent) if trouble.operation == "stop" and trouble.has_agent_of("lsb") else None
    if path is None or trouble.node is None or trouble.time_us is None:
        return []
    onset_us = onset_of(data, trouble.resource, trouble.time_us)
    edits = [edit for edit in _edits_of(data, trouble.node, path) if onset_us - RECENT_PAST < edit.time_us <= onset_us]
    if not edits or _has_started_since(data, trouble.resource, edits[-1], onset_us):
        return []
    clause = Phrase("{user} edited {subject}", user=edits[-1].user, subject=path)
    return [Trigger(Activity(path, clause, edits[-1].time_us, change=edits[-1]), is_setting=True)]


def _other_edits(data: ClusterData, decision: Decision, edit: Change, path: str) -> Iterator[Change]:
    """Yield each other node's last edit of `path`, if the author of `edit` made that before the failure of `decision`."""
    trouble = decision.trouble
    if is_below(path, *cluster_mounts(data)) or trouble.time_us is None:
        return
    onset_us = onset_of(data, trouble.resource, trouble.time_us)
    for node in sorted(set(known_nodes(data)) - {edit.node}):
        recent = [each for each in _edits_of(data, node, path) if onset_us - RECENT_PAST < each.time_us <= onset_us]
        for other in recent[-1:]:
            if other.user == edit.user and not _has_started_since(data, trouble.resource, other, onset_us):
                yield other


def _edits_of(data: ClusterData, node: str, path: str) -> list[Change]:
    return [change for change in changes_on_node(data, node) if path in edited_paths(data, change)]


def _has_started_since(data: ClusterData, resource: str, edit: Change, until_us: int | None) -> bool:
    run = last_good_run(data, resource, edit.node, until_us)
    return run is not None and run.begin_us > edit.time_us


def _still_stands(data: ClusterData, resource: str, edit: Change, path: str) -> bool:
    """Say whether `edit` is the last of `path` on its node, and `resource` has not started there since."""
    return _edits_of(data, str(edit.node), path)[-1] == edit and not _has_started_since(data, resource, edit, None)


def _may_lie_in_file(decision: Decision) -> bool:
    if decision.cause.basis.names_cause or decision.fact:
        return False
    quotation = decision.cause.quotation
    return quotation is None or classify_message(quotation.words).errors.isdisjoint(_ERRORS_OF_NODE)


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


def with_step_to_undo_edit(data: ClusterData, steps: Steps, trigger: Trigger, decision: Decision) -> Steps:
    """Put the undoing of the edit `trigger` before the clean-up, with the repairs among `steps` as its alternatives."""
    trouble, quotation = decision.trouble, decision.cause.quotation
    own = [] if trouble.lasts is False else [trouble.node]
    path = str(trigger.edited_file)
    others = (edit.node for edit in trigger.other_edits if _still_stands(data, trouble.resource, edit, path))
    nodes = sorted(filter(None, (*own, *others)))
    if not nodes:
        return steps
    undo = _step_to_undo(data, trouble, path, nodes).named("undo edit", path, *nodes)
    cures = [step for step in steps if step.kind is StepKind.TASK and step.purpose is Purpose.REPAIR]
    cures = [step for step in cures if not step.is_clean_up]
    first = [step for step in steps if step.kind is StepKind.CAUTION]
    searches = [step for step in steps if step.kind is StepKind.SEARCH]
    rest = [step for step in steps if step not in (*cures, *first, *searches)]
    # "Correct that error" says nothing that "correct the edit" does not.
    errors = {message.words for message in (quotation, decision.reason, *decision.leads) if message}
    cures = [step for step in cures if not (step.quoted and step.quoted.words in errors)]
    if quotation is None:  # the service's own log may tell what is wrong with the edit
        return *first, *searches, *cures, undo, *rest
    if len(cures) != 1:
        return *first, undo, *map(_if_edit_stays, cures), *rest
    return *first, undo.or_else(_if_edit_stays(cures[0])), *rest


def _if_edit_stays(step: Step) -> Step:
    return replace(step, sentence=Phrase("If the edit is right: {step}", step=step.sentence))


def _step_to_undo(data: ClusterData, trouble: Trouble, path: str, nodes: Sequence[str]) -> Step:
    run = last_good_run(data, trouble.resource, None, trouble.time_us)
    words = {"path": path, "node": listed(nodes), "resource": trouble.resource}
    if len(nodes) == 1 and not is_below(path, "/etc", "/opt", "/usr"):
        return Step(
            Phrase("Undo or correct the edit of {path}, on {node} or where its file system is mounted now.", **words)
        )
    if run is None or run.node in (None, trouble.node, *nodes):
        return Step(Phrase("Undo or correct the edit of {path} on {node}.", **words))
    sentence = Phrase(
        "Undo or correct the edit of {path} on {node}. This shows how it differs from the file on {peer}, where {resource}"
        " last ran:",
        peer=run.node,
        **words,
    )
    return Step.by_hand(
        sentence, repairs.COMPARE_WITH.fill(peer=run.node, remote=shlex.quote(path), path=path).on(nodes[0])
    )
