"""Finds lock managers that do not run because the cluster cannot fence, and the storage on top of them that fails with them.

Sources: agents/ocf/controld of Pacemaker 1.1 to 3.0, which refuses to start while fencing is off; dlm_controld(8), which waits until
a lost node is fenced; the agents clvmd, o2cb and lvmlockd, which need it.
"""

from collections.abc import Iterator

from ha_report.diagnosis.advice import add_fence_devices, storage, turn_on_fencing, watch
from ha_report.diagnosis.build_finding import clean_up, joined
from ha_report.diagnosis.investigation.daemon_problems import daemon_problems
from ha_report.diagnosis.investigation.row_search import symptom_of_failure
from ha_report.diagnosis.rule import OPEN_CAUSE
from ha_report.incident.configuration_lookups import parameters_of, properties_of, property_source
from ha_report.incident.event_lookups import quotes
from ha_report.incident.finding import Aspect, Finding, Part
from ha_report.incident.incident import Incident
from ha_report.incident.model import Evidence, OcfRc
from ha_report.incident.nodes.fence_devices import fencing_is_off
from ha_report.incident.operations.failure import Failure
from ha_report.incident.operations.failure_wording import where
from ha_report.incident.operations.failures import failures, result_lines
from ha_report.incident.phrases import listed
from ha_report.times import utc
from ha_report.translation import Phrase

_LOCK_MANAGERS = ("controld",)
_ON_TOP = ("clvmd", "o2cb", "lvmlockd")
_WAITS = ("dlm-fencing-failed", "dlm-space-waits")  # messages of dlm_controld
_ITS_SYMPTOM = "dlm-needs-fencing"


def locks_without_fencing(incident: Incident, no_devices: tuple[Evidence, ...] | None) -> Iterator[Finding]:
    """Yield that the lock manager failed because fencing is off, or because there is no fence device (`no_devices` proves it)."""
    failed = [
        failure for failure in failures(incident) if failure.agent_type in _LOCK_MANAGERS and _needs(incident, failure)
    ]
    waiting = [problem for problem in daemon_problems(incident) if problem.symptom.id in _WAITS]
    refused = any(failure.rc == OcfRc.NOT_CONFIGURED and failure.operation == "start" for failure in failed)
    # Its agent has no other reason to refuse a start, if no configuration says otherwise.
    is_implied = refused and not (no_devices or properties_of(incident))
    is_off = fencing_is_off(incident) or is_implied
    if not (failed or waiting) or not (is_off or no_devices):
        return
    on_top = [failure for failure in failures(incident) if failure.agent_type in _ON_TOP and _fits(incident, failure)]
    names = list(dict.fromkeys(failure.resource for failure in failed))
    why = (
        Phrase("fencing is turned off, and the lock manager (DLM) needs it")
        if is_off
        else Phrase("no fence device is configured, and the lock manager (DLM) needs one")
    )
    title = (
        Phrase("{resources} cannot run{where}: {why}", resources=listed(names), where=where(failed), why=why)
        if failed
        else Phrase("GFS2, OCFS2 and shared volume groups hang: {why}", why=why)
    )
    yield Finding(
        confidence=OPEN_CAUSE if is_implied else "certain" if refused and is_off else "likely",
        title=title,
        cause=Phrase(
            "Without fencing, two nodes could write to the same disk after the network fails, and destroy its data. So the lock"
            " manager does not start, or waits for a fencing that never comes."
        ),
        parts=tuple(_impact(on_top)),
        resource=names[0] if names else None,
        time=utc(failed[0].time_us if failed else waiting[0].first_us),
        evidence=joined(
            quotes(incident, [property_source(incident, "fencing-enabled", "stonith-enabled")])
            if is_off
            else no_devices or (),
            (line for failure in (*failed, *on_top) for line in result_lines(incident, failure)),
            quotes(incident, [problem.events[0] for problem in waiting]),
        ),
        remedy=(
            *(turn_on_fencing(incident) if is_off else add_fence_devices(incident)),
            *(clean_up(incident, (*failed, *on_top)) if failed else ()),
        ),
        verify=(Phrase("The lock manager must run on all nodes:"), storage.DLM_STATUS, watch(incident)),
        references=("agents/ocf/controld of Pacemaker: it refuses to start while fencing is off",),
    )


def _impact(on_top: list[Failure]) -> Iterator[Part]:
    if followed := listed(failure.resource for failure in on_top):
        yield Part(Aspect.IMPACT, Phrase("{resources} needs its locks, so it failed as well.", resources=followed))
    if stuck := next((failure for failure in on_top if failure.operation == "stop"), None):
        words = {"resource": stuck.resource, "node": stuck.node or Phrase("its node")}
        yield Part(
            Aspect.IMPACT,
            Phrase(
                "The stop of {resource} failed on {node}, so the cluster leaves it alone until a clean-up.", **words
            ),
        )


def _needs(incident: Incident, failure: Failure) -> bool:
    allowed = (parameters_of(incident, failure.resource) or {}).get("allow_fencing_disabled", "").lower()
    return allowed not in ("1", "true", "yes", "on") and _fits(incident, failure)


def _fits(incident: Incident, failure: Failure) -> bool:
    """Say whether no message of the agent names another reason."""
    found = symptom_of_failure(incident, failure)
    return found is None or found.symptom.restates or found.symptom.id == _ITS_SYMPTOM
