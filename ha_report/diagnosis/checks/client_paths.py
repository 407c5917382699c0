"""Checks of whether clients get through to each address, where it runs and after a failover."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.constraint_graph import is_linked
from ha_report.cluster.ip_addresses import address_resources
from ha_report.cluster.model.client_path import Path, Question, Verdict
from ha_report.cluster.model.core import Source
from ha_report.common.phrases import listed
from ha_report.diagnosis.advice.client_path import colocation_step
from ha_report.diagnosis.checks.cluster import services
from ha_report.diagnosis.checks.verdicts import PASSED, MissingInput, Verdicts, Violation, check, failing_if
from ha_report.diagnosis.findings.held_twice import held_twice_findings
from ha_report.diagnosis.findings.path_faults import path_findings
from ha_report.diagnosis.findings.tried_addresses import taken_findings, unanswered_findings
from ha_report.diagnosis.probes.spares.client_path import spare_path_faults
from ha_report.history.client_path.paths import path_on_spare, present_paths
from ha_report.history.client_path.together import check_kept_together
from ha_report.results.step import Purpose
from ha_report.wording.path_clauses import port_clause


@check("client-path")
def _check_client_path(data: ClusterData) -> Verdicts:
    """Report the present faults in the words of `show`."""
    for finding in (
        *path_findings(data, *(each for each in Question if each is not Question.ALONE)),
        *held_twice_findings(data),
        *taken_findings(data),
        *unanswered_findings(data),
    ):
        yield Violation(
            "cut" if finding.claim.outages else "doubtful",
            [Source(line.file, line.line) for line in finding.evidence],
            [step for step in finding.steps if step.purpose is not Purpose.PREVENT],
            resource=finding.resource,
            node=finding.node,
            at_most=failing_if(finding.claim.outages),
            fault=finding.title,
        )
    noted = {note: path for path in present_paths(data) for note in path.notes}
    for note, path in noted.items():
        yield Violation("local", note.sources, resource=path.resource, node=path.node, fault=port_clause(path, note))
    for path in present_paths(data):
        yield MissingInput("ip_addr.txt") if path.check(Question.HELD).verdict is Verdict.UNKNOWN else PASSED


def _spare_paths(data: ClusterData) -> Iterator[Path]:
    spares = {service.configured.id: service.spares for service in services(data)} if address_resources(data) else {}
    return (path_on_spare(data, path, node) for path in present_paths(data) for node in spares.get(path.resource, ()))


@check("client-path-on-spares")
def _check_client_path_on_spares(data: ClusterData) -> Verdicts:
    reported = set()  # one interface or route can serve many addresses
    for spare in _spare_paths(data):
        for fault, clause, steps in spare_path_faults(data, spare):
            if (key := (spare.node, fault.question, fault.sources[:1], fault.ports)) not in reported:
                reported.add(key)
                yield Violation("broken", fault.sources, steps, resource=spare.resource, node=spare.node, fault=clause)
        for note in spare.notes:
            if note.nodes:  # else it is closed everywhere, which client-path tells
                clause = port_clause(spare, note)
                yield Violation("closed", note.sources, resource=spare.resource, node=spare.node, fault=clause)
        if spare.interface:
            yield PASSED


@check("address-with-service")
def _check_address_with_service(data: ClusterData) -> Verdicts:
    for path in present_paths(data):
        kept = check_kept_together(data, path.resource, path.address)
        # Other checks report those that are apart already, and those that have only an order.
        is_ordered = any(is_linked(data, "order", name, path.resource) for name in kept.services)
        if kept.verdict is Verdict.HOLDS:
            yield PASSED
        elif kept.is_fault and not (is_ordered or path.check(Question.TOGETHER).is_fault):
            step = colocation_step(data, path.resource, kept.services)
            yield Violation("none", kept.sources, [step], resource=path.resource, service=listed(kept.services))
