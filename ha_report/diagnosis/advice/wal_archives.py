"""Steps that let a PostgreSQL standby catch up from the archive of the write-ahead log.

Sources: the parameter restore_command of heartbeat/pgsql in resource-agents; tar(1).
"""

import posixpath
from collections.abc import Iterator
from dataclasses import replace
from shlex import quote

from ha_report.cluster.cluster_data import ClusterData
from ha_report.cluster.config.lookups import known_nodes, parameters_of
from ha_report.cluster.nodes.node_paths import status_of
from ha_report.common.safe_regex import lazy_compile
from ha_report.common.translation import Phrase
from ha_report.diagnosis.advice.repair_by_hand import rebuild_replica
from ha_report.knowledge.actions import Action, Verb
from ha_report.results.command import Command
from ha_report.results.step import Step

_ARCHIVE = lazy_compile(r"(?<![\w:])(/[\w./-]+)/%f")  # such a path needs no quotes


def catch_up_from_archive(data: ClusterData, resource: str, node: str, segment: str) -> Iterator[Step]:
    """Yield the step that gets a removed segment to a standby, or else those for a fresh copy."""
    parameters = parameters_of(data, resource) or {}
    command = parameters.get("restore_command", "")
    folder = found[1] if (found := _ARCHIVE.search(command)) else None
    holder = _node_with(data, posixpath.join(folder, segment), node) if folder and segment.isalnum() else None
    if holder is None:
        sentence = Phrase(
            "Make no fresh copy if an archive still has {segment}: {node} catches up once its restore_command finds that"
            " segment and the later ones.",
            segment=segment,
            node=node,
        )
        if rebuilding := [*rebuild_replica(data, resource, node)]:
            yield Step.caution(sentence)
            yield from rebuilding
        return
    # The names sort by timeline and position.
    send = f'cd {folder} && ls | sed -n "/^{segment}/,\\$p" | tar -cf - -T -'
    # Once it is promoted, this node has to write to its archive.
    create = f"(test -d {folder} || install -d -m 700 -o {quote(parameters.get('pgdba', 'postgres'))} {folder})"
    step = Step.run(
        Phrase(
            "The archive on {peer} still has that log. Copy what {node} lacks, so that it catches up by itself:",
            peer=holder,
            node=node,
        ),
        Command(
            f"{create} && ssh -n {quote(holder)} {quote(send)} | tar -C {folder} --skip-old-files -xf -",
            "system",
            Action(Verb.CHANGE_MACHINE, name=folder),
            "changes",
        ).on(node),
    )
    yield replace(step, subject=resource)


def _node_with(data: ClusterData, path: str, standby: str) -> str | None:
    others = (node for node in sorted(known_nodes(data)) if node != standby)
    return next((node for node in others if (status := status_of(data, node, path)) and status.exists), None)
