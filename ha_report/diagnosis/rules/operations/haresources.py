"""Failed resource scripts of Heartbeat without Pacemaker (haresources)."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import quotes
from ha_report.common.message_clarity import clearest_message
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.times import utc
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice import cluster_daemons
from ha_report.diagnosis.advice.adapt_to_cluster import heartbeat_restart_steps
from ha_report.diagnosis.cause import Cause, CauseKind
from ha_report.diagnosis.findings.from_cause import decision_on, worded
from ha_report.diagnosis.findings.remedy import FindingFrame
from ha_report.diagnosis.findings.trouble_context import facts_made_from
from ha_report.diagnosis.rule_definition import rule
from ha_report.evidence.adjacent import script_output
from ha_report.evidence.troubles import from_failures
from ha_report.evidence.troubles.model import TroubleKind
from ha_report.history.operations.haresources import FailedScript, failed_scripts, is_started_again
from ha_report.history.operations.haresources_results import resource_name
from ha_report.knowledge.confidence import CAUSE_UNKNOWN, CERTAIN
from ha_report.results.claim import Basis, Claim, Depth
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import WHAT_LED_TO_IT, Aspect, FindingWording, Part
from ha_report.results.step import Step

_MAX_QUOTED = 4
# Messages of `check_binary()` in ocf-shellfuncs, and of shells.
_MISSING = lazy_compile(r"couldn't find command: (?P<agent>\S+)|(?P<shell>[\w./-]+): (?:command )?not found")
_NO_SCRIPT = "Cannot locate resource script"
_PACKAGES = {
    "fuser": "psmisc",
    "ifconfig": "net-tools",
    "route": "net-tools",
    "arp": "net-tools",
    "ip": "iproute",
    "arping": "iputils",
    "drbdadm": "drbd-utils",
    "drbdsetup": "drbd-utils",
    "killall": "psmisc",
}
_RESOURCE_LABELS = {
    "Filesystem": "The file system {target}",
    "IPaddr": "The address {target}",
    "IPaddr2": "The address {target}",
}


@rule("haresources-failed")
def haresources_failed(data: ClusterData) -> Iterator[Finding]:
    """Say that a resource of Heartbeat could not be started or stopped, with the reason that its script reports."""
    for failed in failed_scripts(data):
        yield _finding(data, failed)


def _finding(data: ClusterData, failed: FailedScript) -> Finding:
    """Return the finding for a script.

    Most run an OCF agent, whose symptoms apply, but not their remedies for Pacemaker.
    """
    node = failed.node or Phrase("this node")
    kinds = {event.kind for event in failed.results}
    gave_up = Phrase("heartbeat then gave up the resources of this group on {node}.", node=node)
    resource = failed.request and resource_name(failed.request)
    draft = Finding(
        wording=FindingWording(parts=(Part(Aspect.MEANING, gave_up),) if "resources-given-up" in kinds else ()),
        node=failed.node,
        time=utc(failed.first.time_us),
        evidence=quotes(data, [*failed.complaints[:_MAX_QUOTED], *failed.results[:_MAX_QUOTED]]),
        steps=() if "resource-script-not-compliant" in kinds else heartbeat_restart_steps(data, resource, failed.node),
        checks=(Step.run(Phrase("The log must show no new errors:"), cluster_daemons.HEARTBEAT_LOG),),
    )
    trouble = from_failures.trouble_of_reports(
        data,
        TroubleKind.OPERATION,
        failed.complaints or failed.results,
        {"resource": failed.name},
        failed.name,
        facts=facts_made_from(data, [*failed.complaints[:1], *failed.results]),
    )
    frame = FindingFrame(
        lambda why: Phrase("{what} failed on {node}: {reason}", what=_describe_resource(failed), node=node, reason=why)
    )
    decision = decision_on(data, trouble, draft, *_causes(data, failed, node))
    if not decision.cause.basis.names_cause:  # a rule that knows the agent may do better
        draft = draft._replace(claim=Claim(depth=Depth.FAILURE))
    return worded(data, draft, decision, frame)._replace(steps=decision.offer.fix, checks=draft.checks)


def _causes(data: ClusterData, failed: FailedScript, node: str) -> Iterator[Cause]:
    """Offer the reasons why a script may have failed."""
    if missing := next(filter(None, (_MISSING.search(event.text) for event in failed.complaints)), None):
        yield _missing_program_cause(
            _describe_resource(failed), node, (missing["agent"] or missing["shell"]).rpartition("/")[2]
        )
    if any(_NO_SCRIPT in event.text for event in failed.results):
        yield Cause(
            kind=CauseKind.STATE,
            basis=Basis.STATED,
            confidence=CERTAIN,
            clause=Phrase("The resource script {script} is not installed on {node}", script=failed.name, node=node),
            details=Phrase(
                "haresources names it, but neither /etc/ha.d/resource.d nor /etc/init.d has a script of that name."
            ),
            fix=(
                Step.search(
                    Phrase("Compare the names with the scripts on {node}:", node=node),
                    cluster_daemons.HEARTBEAT_RESOURCES,
                    cluster_daemons.HEARTBEAT_SCRIPTS,
                ),
                Step(
                    Phrase("Install the package that has the script, or correct its name in haresources on all nodes.")
                ),
            ),
        )
    if any(event.kind == "resource-script-not-compliant" for event in failed.results):
        yield _non_lsb_stop_cause(data, failed, node)
    yield _generic_cause(data, failed, node)


def _non_lsb_stop_cause(data: ClusterData, failed: FailedScript, node: str) -> Cause:
    """Return the cause of a script that fails to stop an already stopped service, which LSB forbids."""
    offer = Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=CERTAIN,
        clause=Phrase(
            "The script {script} on {node} returned an error when it was asked to stop, though {script} was already stopped",
            script=failed.name,
            node=node,
        ),
        details=Phrase(
            "LSB requires a stop to return 0 even when nothing is running. heartbeat then found {script} stopped, and"
            " continued. When a stop really fails, it reboots the machine.",
            script=failed.name,
        ),
        fix=(
            Step.run(
                Phrase(
                    "Correct the script so that a stop returns 0 when nothing is running. Test it only while {script} is"
                    " stopped on {node}, as it would interrupt the service. This must print 0:",
                    node=node,
                    script=failed.name,
                ),
                cluster_daemons.HEARTBEAT_SCRIPT_STOP.fill(file=_script_path(failed)),
            ),
        ),
    )
    if is_started_again(data, failed):
        return offer._replace(
            fix=(Step(Phrase("Correct the script so that a stop returns 0 when nothing is running.")),)
        )
    return offer


def _script_path(failed: FailedScript) -> str:
    """Return the path of the script as the log names it."""
    paths = (event.value for event in failed.results if event.value_text.startswith("/"))
    return next(paths, None) or f"/etc/ha.d/resource.d/{failed.name}"


def _missing_program_cause(resource: str, node: str, program: str) -> Cause:
    return Cause(
        kind=CauseKind.STATE,
        basis=Basis.STATED,
        confidence=CERTAIN,
        clause=Phrase(
            "{what} failed on {node}: the program {program} is not installed there",
            what=resource,
            node=node,
            program=program,
        ),
        fix=(
            Step(
                Phrase("Install the package {package} on all nodes.", package=_PACKAGES[program])
                if program in _PACKAGES
                else Phrase("Install the package that provides {program} on all nodes.", program=program)
            ),
        ),
    )


def _generic_cause(data: ClusterData, failed: FailedScript, node: str) -> Cause:
    words = clearest_message([*(event.text for event in failed.complaints), *script_output(data, failed.first)])
    code = next((event.rc for event in failed.results if event.rc is not None), None)
    reason = words or Phrase("its script returned code {code}", code=code)
    if not words and code is None:
        reason = Phrase("the reason is not known")
    elif not words and failed.request:
        reason = Phrase("{reason} during its {operation}", reason=reason, operation=failed.request.operation)
    named = {"what": _describe_resource(failed), "node": node, "reason": reason}
    read_log = Phrase("Read the errors in the log on {node}, and fix what they report:", node=node)
    return Cause(
        kind=CauseKind.RULE if failed.complaints else CauseKind.STATE,
        basis=Basis.NONE,
        clause=Phrase("{what} failed on {node}: {reason}", **named),
        fix=(Step.by_hand(read_log, cluster_daemons.HEARTBEAT_LOG),),
        confidence=CAUSE_UNKNOWN,
        open_question=WHAT_LED_TO_IT if words else None,
    )


def _describe_resource(failed: FailedScript) -> str:
    """Return the resource in words: "The address 172.30.105.201"."""
    if failed.target and failed.name in _RESOURCE_LABELS:
        return Phrase(_RESOURCE_LABELS[failed.name], target=failed.target)
    if failed.target:
        return Phrase("{script} for {target}", script=failed.name, target=failed.target)
    return Phrase("The resource {script}", script=failed.name)
