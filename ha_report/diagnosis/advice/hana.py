"""The steps for HANA's system replication.  Source: register_hana_secondary() of SUSE/SAPHanaSR."""

import re
from collections.abc import Iterator

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import parameters_of
from ha_report.common.translation import Phrase
from ha_report.copies.hana_replication import HanaDatabase, HanaSite
from ha_report.copies.model import Copy
from ha_report.diagnosis.advice import clean_up_step, cleanup, sap, start_cluster
from ha_report.history.last_state import is_node_up
from ha_report.history.operations.folded_failures import failures_at
from ha_report.history.remaining_effects import end_of_failures
from ha_report.knowledge.actions import Action, Verb
from ha_report.results.command import Blank, Command
from ha_report.results.step import Step


def registration_steps(
    data: ClusterData, database: HanaDatabase, former: HanaSite, primary: HanaSite
) -> Iterator[Step]:
    """Yield the steps that make a stopped former primary the secondary.  Its command needs every value from the files."""
    words = {"former": former.node, "primary": primary.node}
    yield Step.run(
        Phrase(
            "Before you register {former} (hdbnsutil -sr_register), check that HANA is offline there, and still online as"
            " the primary on {primary}:",
            **words,
        ),
        sap.HANA_STATE.fill(sid=database.sid).on([former.node, primary.node]),
    )
    yield _registration_step(data, database, former, primary)
    failures = failures_at(data, database.name, former.node)
    if failures and end_of_failures(data, failures):  # the cluster has no record of them left to clear
        return
    yield Step.run(
        Phrase(
            "Then let the cluster start HANA on {former}. Without the registration, the start fails again:", **words
        ),
        cleanup(data, database.resource or Blank("RESOURCE"), former.node),
    )


def _registration_step(data: ClusterData, database: HanaDatabase, former: HanaSite, primary: HanaSite) -> Step:
    words = {"former": former.node, "primary": primary.node}
    options = {
        "remoteHost": primary.host,
        "remoteInstance": (parameters_of(data, str(database.resource)) or {}).get("InstanceNumber"),
        "replicationMode": former.replication_mode,
        "operationMode": former.operation_mode,
        "name": former.name,
    }
    # The values pass through two shells.  A primary may report "primary" in place of its modes.
    are_usable = all(
        value and re.fullmatch(r"(?!primary$)\w[\w.-]*", value) for value in (database.sid, *options.values())
    )
    if not are_usable:
        return Step(
            Phrase(
                "If so, register {former} as the secondary of {primary} with hdbnsutil -sr_register. This discards any"
                " changes that only {former} has. The files lack some values for that command.",
                **words,
            )
        )
    arguments = " ".join(f"--{name}={value}" for name, value in options.items())
    text = f"runuser -l {database.sid}adm -c 'hdbnsutil -sr_register {arguments}'"
    return Step.run(
        Phrase(
            "If so, register {former} as the secondary of {primary}. This discards any changes that only {former} has:",
            **words,
        ),
        Command(text, "system", Action(Verb.CHANGE_MACHINE, database.resource), "destroys").on(former.node),
    )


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
        yield clean_up_step(cleanup(data, resource, former))
    yield Step.caution(
        Phrase(
            "Do not force a takeover unless that site is lost for good and is switched off: all changes that {node} has not"
            " received would be lost. That is for the owner of the data to decide.",
            node=secondary.node,
        )
    )
