"""The steps for HANA's system replication.  Source: register_hana_secondary() of SUSE/SAPHanaSR."""

from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.event_lookups import failed_by_resource
from ha_report.cluster.model.core import base_name
from ha_report.common.translation import Phrase
from ha_report.copies.hana_replication import HanaDatabase, HanaSite
from ha_report.copies.model import Copy
from ha_report.diagnosis.advice import clean_up_step, cleanup, sap, start_cluster
from ha_report.history.last_state import is_node_up
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.remaining_effects import end_of_failures
from ha_report.results.command import Blank
from ha_report.results.step import Step


def registration_steps(
    data: ClusterData, database: HanaDatabase, former: HanaSite, primary: HanaSite
) -> Iterator[Step]:
    """Yield the steps that make a stopped former primary the secondary."""
    words = {"former": former.node, "primary": primary.node}
    yield Step.run(
        Phrase(
            "Before you register {former} (hdbnsutil -sr_register), check that HANA is offline there, and still online as"
            " the primary on {primary}:",
            **words,
        ),
        sap.HANA_STATE.fill(sid=database.sid).on([former.node, primary.node]),
    )
    yield _registration_step(former, primary)
    failures = failures_at(data, database.name, former.node)
    if failures and end_of_failures(data, failures):  # the cluster has no record of them left to clear
        return
    yield Step.run(
        Phrase(
            "Then let the cluster start HANA on {former}. Without the registration, the start fails again:", **words
        ),
        cleanup(data, database.resource or Blank("RESOURCE"), former.node),
    )


def _registration_step(former: HanaSite, primary: HanaSite) -> Step:
    """No test can run HANA, so this step has no command."""
    sentence = Phrase(
        "If so, register {former} as the secondary of {primary}, with {site|the name that its site has in the cluster} as"
        " --name. This discards any changes that only {former} has. Follow SAP's procedure for hdbnsutil -sr_register;"
        " SAPHanaSR_maintenance_examples(7) has an example.",
        former=former.node,
        primary=primary.node,
        site=former.name,
    )
    return Step(sentence, is_outline=True)


def steps_without_primary(data: ClusterData, resource: str, secondary: Copy, former: str | None) -> Iterator[Step]:
    """Yield the steps for a secondary that may not take over.  No command forces it: what it lacks is not known."""
    if former and not is_node_up(data, former):
        yield Step.run(
            Phrase(
                "Bring {node} back, as it has the latest data. Switch it on if it is off, and start the cluster there:",
                node=former,
            ),
            start_cluster(data).on(former),
        )
    else:
        yield Step(Phrase("Repair HANA on {node|the former primary}, as it has the latest data.", node=former))
        if former or base_name(resource) in failed_by_resource(data):
            yield clean_up_step(cleanup(data, resource, former))
    yield Step.caution(
        Phrase(
            "Do not force a takeover unless that site is lost for good and is switched off: all changes that {node} has not"
            " received would be lost. That is for the owner of the data to decide.",
            node=secondary.node,
        )
    )
