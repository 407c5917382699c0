"""Proposes follow-up actions: the plan's steps against a repeat, and the usual safeguards for what the incident showed."""

from collections.abc import Iterator

from ha_report.cluster.model.changes import CONFIGURATION_KINDS, FILE, PACKAGE
from ha_report.common.phrases import abbreviated_list
from ha_report.common.translation import Phrase, without_lead_in, words_in
from ha_report.facts.model import FactKind
from ha_report.facts.specifics import HoldCause, Operation
from ha_report.history.model import BanCause
from ha_report.incidents.account.commands import constraint_of
from ha_report.incidents.account.model import LinkRole
from ha_report.knowledge.cause_kinds import CLUSTER_SETTINGS
from ha_report.results.finding import Finding, Topic
from ha_report.results.step import Purpose, Step, StepKind
from ha_report.views.postmortem.actions import change_in, is_node_request, is_start_or_stop, main_trigger
from ha_report.views.postmortem.blocks import Blocks, ListItem, bullets, gap, labelled
from ha_report.views.postmortem.for_managers import kind_of_cause
from ha_report.views.postmortem.impact import services_without_replica
from ha_report.views.postmortem.maintenance import time_in_maintenance
from ha_report.views.postmortem.review import Review, is_explained

_MAX_PROPOSALS = 5
# By parts of the id of a symptom; the first that fits counts.
SAFEGUARDS = (
    (
        "no-program no-config no-file no-log no-library no-account no-directory no-folder not-installed not-loaded",
        Phrase("Install the same software, files and accounts on every node, and compare the nodes regularly"),
    ),
    (
        "permission not-writable directory-mode",
        Phrase("Before owners or permissions are changed, check that the service's account keeps its access"),
    ),
    ("no-space disk-full area-full", Phrase("Raise an alert well before this disk fills up")),
    (
        "key-mismatch tls-file cannot-decrypt",
        Phrase("Whenever a certificate or key is installed, check on every node that the service can load it"),
    ),
    ("agent-certificate certificate-expired", Phrase("Monitor the certificates, and renew them before they expire")),
    (
        "login-rejected password status-refused monitor-account",
        Phrase("When an account or its password changes, update everything that uses it in the same change"),
    ),
    ("name-not-resolved", Phrase("Before a host name is changed or removed, check which services use it")),
    ("keys-differ", Phrase("Change the cluster's keys on all nodes in one step")),
    ("port-taken port-in-use", Phrase("Reserve the service's port on every node, so that no other program takes it")),
    ("duplicate-address", Phrase("Reserve the service's address, so that it is not given to another machine")),
    ("lock-wait", Phrase("Limit how long a database session may hold a lock or stay idle in a transaction")),
    ("standby-settings", Phrase("Raise such database settings on the replicas first, and on the primary last")),
    (
        "config-error syntax-error unknown-option setting-missing setting-unknown postgresql-configuration access-file",
        Phrase("Test the service's configuration after every change or release, before it is restarted"),
    ),
)


def follow_up_section(review: Review) -> Blocks:
    """Return the proposals, and the gap for the decision on them."""
    proposals = [*_against_the_cause(review), *_against_a_long_outage(review), *_for_what_is_left(review)]
    shown = [labelled(Phrase("Proposed"), text) for text in dict.fromkeys(proposals)][:_MAX_PROPOSALS]
    if not shown:
        return gap(Phrase("What will be done to prevent a repeat, by whom, and by when?"))
    return (
        *bullets(map(ListItem, shown)),
        *gap(Phrase("Who will do what, and by when? Add any other action that was agreed.")),
    )


def _against_the_cause(review: Review) -> Iterator[str]:
    findings = [each for each in (review.fault, *review.setbacks) if each and is_explained(each)]
    steps = [step for finding in findings for step in finding.steps if _is_prevention(step)]
    specific = [without_lead_in(step.sentence) for step in steps]
    specific += filter(None, map(_safeguard, findings))
    if review.has_cause and not specific:
        specific += _against_such_changes(review)
    yield from specific or (kind.safeguard for kind in map(kind_of_cause, findings) if kind)
    fault = review.fault
    if fault and fault.claim.topic is Topic.LOST_NODE and not review.has_cause and fault.node:
        yield Phrase("Check the power, hardware and network of {node}, and correct what failed", node=fault.node)
    if review.incident_facts(FactKind.RAN_TWICE) and review.incident_facts(FactKind.SPLIT):
        yield Phrase("Check the data for changes that were made on both nodes")
        yield Phrase("Make sure that fencing is on and works, so that a service cannot run twice")


def _is_prevention(step: Step) -> bool:
    """Say whether a step prevents a repeat."""
    return step.purpose is Purpose.PREVENT and step.kind is StepKind.TASK


def _safeguard(finding: Finding) -> str | None:
    symptom = finding.symptom or ""
    return next((text for parts, text in SAFEGUARDS if any(part in symptom for part in parts.split())), None)


def _against_such_changes(review: Review) -> Iterator[str]:
    trigger = main_trigger(review)
    change = change_in(review, trigger) if trigger else None
    if change is None or (trigger and is_node_request(review, trigger)):
        return
    if not review.incident_facts(FactKind.FAILED):
        if is_start_or_stop(change) and change.subject not in review.stopped_parts:
            yield Phrase("Before stopping a resource, check which services depend on it")
    elif is_start_or_stop(change):
        yield Phrase("Before a restart, check what has changed since the service last started")
    elif change.kind in CONFIGURATION_KINDS:
        yield CLUSTER_SETTINGS.safeguard
    elif change.user and (change.kind in (FILE, PACKAGE) or _has_failed_start(review)):
        yield Phrase("Try such changes on a test system or a single node first, and keep a way to undo them")


def _has_failed_start(review: Review) -> bool:
    """Say whether a part of a service failed to start while that was down."""
    links = [*review.links(LinkRole.FAULT), *review.links(LinkRole.OBSTACLE)]
    parts = review.stopped_parts
    facts = (fact for link in links for fact in review.facts(link))
    return any(fact.operation is Operation.START and fact.resource in parts for fact in facts)


def _against_a_long_outage(review: Review) -> Iterator[str]:
    if review.incident_facts(FactKind.FENCING_FAILED):
        yield Phrase("Repair the fencing, test it regularly, and raise an alert when a fence device fails")
    if review.outage is None:
        return
    service = review.outage.service
    has_left_a_node = any(is_node_request(review, link) for link in review.links(LinkRole.TRIGGER))
    has_lost_a_node = review.fault is not None and review.fault.claim.topic is Topic.LOST_NODE
    could_not_leave = has_left_a_node and any(
        fact.operation is Operation.STOP for fact in review.incident_facts(FactKind.FAILED)
    )
    if could_not_leave or (_has_failed_start(review) and (has_left_a_node or has_lost_a_node)):
        yield Phrase(
            "Test regularly, and before planned work, that {service} can move to another node", service=service
        )
    if _has_leftover_ban(review):
        yield Phrase("Lift each manual ban when its work is done, and look for old ones before taking a node out")
    obstacles = (fact for link in review.links(LinkRole.OBSTACLE) for fact in review.facts(link))
    if not has_left_a_node and any(fact.kind is FactKind.STANDBY for fact in obstacles):
        yield Phrase("Raise an alert when a node stays in standby for longer than planned")
    held = (fact.hold_cause for fact in review.incident_facts(FactKind.HELD))
    changes = filter(None, (change_in(review, link) for link in review.links(LinkRole.TRIGGER)))
    was_unwatched = HoldCause.UNMANAGED in held or any("maintenance" in change.name_text for change in changes)
    if was_unwatched or review.incident_facts(FactKind.MAINTENANCE) or time_in_maintenance(review):
        yield Phrase("Raise an alert when a service is left unmanaged or in maintenance mode for longer than planned")
    if review.incident_facts(FactKind.PING_LOST):
        yield Phrase("Give the connectivity check several targets, so that one silent host cannot stop the service")


def _has_leftover_ban(review: Review) -> bool:
    obstacles = review.entry.course.obstacles if review.entry else ()
    constraints = [constraint_of(review.data, fact) for statement in obstacles for fact in review.facts_of(statement)]
    held_back = (each for each in (review.fault, *review.setbacks) if each and each.claim.topic is Topic.HELD_BACK)
    constraints += words_in(part.sentence for finding in held_back for part in finding.parts)
    return any(name.startswith("cli-ban-") for name in constraints)


def _for_what_is_left(review: Review) -> Iterator[str]:
    """Yield what gives a running service its protection back."""
    if not review.is_about_present:
        return
    if services := services_without_replica(review):
        yield Phrase(
            "Restore the replica of {services}, and raise an alert whenever none can take over", services=services
        )
    elif review.outage and review.return_time:
        bans = [fact for fact in review.incident_facts(FactKind.BANNED) if fact.lasts]
        bans = [fact for fact in bans if fact.resource in review.stopped_parts]
        if nodes := sorted({fact.node for fact in bans if fact.node and fact.ban_cause is BanCause.FAILURES}):
            yield Phrase(
                "Correct the fault on {nodes} and clear its failures, so that {service} can run there again",
                nodes=abbreviated_list(nodes),
                service=review.outage.service,
            )
