"""Collects a temporary bundle for the commands that read the running cluster, without the files that only people read."""

import shutil
from collections.abc import Callable, Mapping, Sequence
from contextlib import closing
from dataclasses import dataclass, replace
from pathlib import Path

from collectors.cluster_members import nodes_of_cib
from collectors.collect import CollectionRun, this_node
from collectors.node import collected_items
from collectors.node.program import CollectionScope
from collectors.node.receive import NodeReceiver
from collectors.node.shared_login import shared_logins
from collectors.node.ssh import Access
from collectors.redaction.hold_until_masked import BlockStore
from collectors.redaction.mask_file import Redactor
from ha_report.cluster.canonical_names import aliases_among
from ha_report.commands.collect import parse_options
from ha_report.commands.collect_job import CollectJob, fresh_job
from ha_report.commands.collect_options import CollectOptions
from ha_report.commands.collect_progress import passing_progress
from ha_report.commands.load_ahead import load_diagnosis
from ha_report.commands.login_options import Login
from ha_report.commands.status_scope import CloseLook, Scope, Span
from ha_report.common.time_spans import subtract_spans
from ha_report.common.times import SECOND, instant
from ha_report.errors import NotANode, UserError
from ha_report.files.bundle_format import UNREACHABLE, Manifest, NotExamined, period_text

MASKING_WARNINGS = "masking-warnings.txt"  # beside the bundle; they matter only if it is kept

# Other views of the CIB and of the interfaces, and what is collected for developers.
_NOT_NEEDED = {
    *(item.file for item in collected_items.EXTRAS),
    *("crm_simulate.txt", "crm_mon_o.txt", "crm_mon_rn.txt", "members.txt", "fence_devices.txt", "ifconfig.txt"),
    *("cores.txt", "crm.conf", "syslog.conf"),
}
_ITEMS = frozenset({*collected_items.ITEMS.keys() - _NOT_NEEDED, "logs", "pengine/"})
_LOGS = frozenset({"logs", "journal.log"})
# These explain timeouts and lost nodes, so a close look does without them.  None needs another item.
_ON_THE_MACHINE = frozenset(
    """sysstats.txt sar.txt limits.txt recorder.txt boot_ends.txt vmcore-dmesg.txt pstore.txt sockets.txt ip_neigh.txt
    corosync.dump services.txt""".split()
)
ALL_ITEMS = frozenset({*collected_items.ITEMS, "logs", *(f"{folder.name}/" for folder in collected_items.FOLDERS)})


def collect(
    dest: Path, scope: Scope, cib: bytes | None, login: Login, is_enough: Callable[[CloseLook], bool]
) -> Manifest:
    """Collect into `dest`.  After a close look, the rest follows unless the bundle `is_enough`.

    Raises UserError if no node sends anything.
    """
    window = [f"{name}={time}" for name, time in (("--from", scope.begin), ("--to", scope.end)) if time]
    asking = "--ask-databases" if scope.ask_databases else "--no-ask-databases"
    secrets = [f"--secret={pattern}" for pattern in scope.secrets]
    options = parse_options([*window, asking, *secrets, *login.arguments(), "--quick", "--quiet", str(dest)])
    job = _job(options, login.access, scope, cib)
    nodes = list(job.items_by_node)
    access = replace(login.access, addresses=job.manifest.asked.get("addresses", {}), lost_nodes=scope.lost)
    with (
        shared_logins(access, {*nodes} - {job.local_node, *scope.lost}) as shared,
        passing_progress(nodes) as display,
        closing(BlockStore(dest.parent)) as store,
    ):
        run = CollectionRun(
            job.scope,
            shared,
            Redactor(scope.secrets),
            display.update,
            here=job.local_node,
            earlier_files=scope.earlier_files or {},
        )
        bundle = _Bundle(job, scope, run, {node: run.new_receiver(node, dest / node, store) for node in nodes})
        if look := scope.close_look:
            bundle.fetch(_ITEMS - _ON_THE_MACHINE, look.distant)
            bundle.write(_ITEMS - _ON_THE_MACHINE, look.distant, keep=True)
            if is_enough(look):
                return job.manifest
            shutil.rmtree(dest)
            bundle.fetch_rest(look)
        else:
            bundle.fetch(_ITEMS)
        bundle.write(_ITEMS)
    return job.manifest


@dataclass
class _Bundle:
    """What the nodes have sent so far."""

    job: CollectJob
    scope: Scope
    run: CollectionRun
    receivers: Mapping[str, NodeReceiver]

    def fetch(self, items: frozenset[str], distant: Sequence[Span] = ()) -> None:
        """Ask all nodes for some items, without the logs of the `distant` times."""
        self.run.window = self._window(distant)
        self.run.fetch(self.receivers, dict.fromkeys(self.receivers, items), meanwhile=load_diagnosis)

    def fetch_rest(self, look: CloseLook) -> None:
        """Ask for what a close look has left."""
        window = self._window(self._spans_without(look.distant))
        self.run.window = replace(window, is_open=False)
        self.run.fetch_more(self.receivers, _ON_THE_MACHINE | (_LOGS if window.log_periods else set()))

    def write(self, items: frozenset[str], distant: Sequence[Span] = (), *, keep: bool = False) -> None:
        """Write the files and the manifest; with `keep`, they can be written again."""
        manifest, run = self.job.manifest, self.run
        manifest.nodes = run.write(self.receivers, dict.fromkeys(self.receivers, items), self.job.dest, keep=keep)
        if all(node.state == UNREACHABLE for node in manifest.nodes):
            raise UserError("\n".join(f"{node.name}: {node.problem}" for node in manifest.nodes))
        if self.job.window_ends_now and run.status_received_at:
            manifest.end = run.status_received_at.astimezone(manifest.end.tzinfo)
        unread = self._spans_without(self._spans_without([*self.scope.unread, *distant]))
        manifest.not_examined = replace(
            manifest.not_examined or NotExamined(),
            items=sorted(ALL_ITEMS - items),
            periods=[period_text(instant(begin_s * SECOND), instant(end_s * SECOND)) for begin_s, end_s in unread],
        )
        warnings = [*(run.redactor.warnings if run.redactor else ()), *run.check.warnings()]
        self.job.dest.with_name(MASKING_WARNINGS).write_text("\n".join(warnings), "utf-8")
        manifest.save(self.job.dest)

    def _window(self, without_logs: Sequence[Span]) -> CollectionScope:
        def periods(left_out: Sequence[Span]) -> tuple[tuple[int, int], ...]:
            return tuple((begin_s, end_s - 1) for begin_s, end_s in self._spans_without(left_out))

        return replace(
            self.job.scope,
            unconcerned=self.scope.unconcerned,
            periods=periods(self.scope.unread),
            log_periods=periods([*self.scope.unread, *without_logs]),
        )

    def _spans_without(self, left_out: Sequence[Span]) -> list[Span]:
        window = self.job.scope
        return list(subtract_spans([(window.begin_s, window.end_s + 1)], left_out))


def _job(options: CollectOptions, access: Access, scope: Scope, cib: bytes | None) -> CollectJob:
    """Return the job for the nodes concerned, and for this one, which can be read without ssh."""
    host = options.from_node or this_node()
    cluster = nodes_of_cib(cib.decode("utf-8", "replace"), host) if cib else None
    try:
        job = fresh_job(options, access, cluster)
    except NotANode as error:
        raise NotANode(
            f"{options.from_node or 'This machine'} is not a node of a cluster.\n"
            "Run status on a node, or name one with --from-node. To read a bundle or a log, use `ha-report show`."
        ) from error
    asked = aliases_among([host], job.items_by_node).get(host, host)
    nodes = [node for node in job.items_by_node if scope.nodes is None or node in {*scope.nodes, asked}]
    job.manifest.not_examined = NotExamined(
        nodes=[node for node in job.items_by_node if node not in nodes],
        resources=sorted(scope.unconcerned),
    )
    return replace(job, items_by_node=dict.fromkeys(nodes, _ITEMS), local_node=None if options.from_node else asked)
