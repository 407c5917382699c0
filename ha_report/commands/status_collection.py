"""Collects a temporary bundle for the commands that read the running cluster, without the files that only people read."""

from dataclasses import replace
from pathlib import Path

from collectors.cluster_members import nodes_of_cib
from collectors.collect import CollectionRun, this_node
from collectors.node import collected_items
from collectors.node.shared_login import shared_logins
from collectors.node.ssh import Access
from collectors.redaction.mask_file import Redactor
from ha_report.cluster.canonical_names import aliases_among
from ha_report.commands.collect import parse_options
from ha_report.commands.collect_job import CollectJob, fresh_job
from ha_report.commands.collect_options import CollectOptions
from ha_report.commands.load_ahead import load_diagnosis
from ha_report.commands.login_options import Login
from ha_report.commands.status_scope import Scope
from ha_report.errors import NotANode, UserError
from ha_report.files.bundle_format import UNREACHABLE, Manifest, NotExamined

MASKING_WARNINGS = "masking-warnings.txt"  # beside the bundle; they matter only if it is kept

# Other views of the CIB and of the interfaces, and what is collected for developers.
_NOT_NEEDED = {
    *(item.file for item in collected_items.EXTRAS),
    *("crm_simulate.txt", "crm_mon_o.txt", "crm_mon_rn.txt", "members.txt", "fence_devices.txt", "ifconfig.txt"),
    *("cores.txt", "crm.conf", "syslog.conf"),
}
_ITEMS = frozenset({*collected_items.ITEMS.keys() - _NOT_NEEDED, "logs", "pengine/"})
ALL_ITEMS = frozenset({*collected_items.ITEMS, "logs", *(f"{folder.name}/" for folder in collected_items.FOLDERS)})


def collect(dest: Path, scope: Scope, cib: bytes | None, login: Login) -> Manifest:
    """Collect into `dest`.  Raises UserError if no node sends anything."""
    window = [f"{name}={time}" for name, time in (("--from", scope.begin), ("--to", scope.end)) if time]
    asking = "--ask-databases" if scope.ask_databases else "--no-ask-databases"
    options = parse_options([*window, asking, *login.arguments(), "--quick", "--quiet", str(dest)])
    access = login.access
    job = _job(options, access, scope, cib)
    manifest = job.manifest
    access = replace(access, addresses=manifest.asked.get("addresses", {}), lost_nodes=scope.lost)
    wanted = replace(job.scope, unconcerned=scope.unconcerned)
    redactor = Redactor()
    with shared_logins(access, job.items_by_node.keys() - {job.local_node, *scope.lost}) as shared:
        run = CollectionRun(
            wanted, shared, redactor, lambda _: None, here=job.local_node, earlier_files=scope.earlier_files or {}
        )
        manifest.nodes = run.run(job.items_by_node, dest, meanwhile=load_diagnosis)
    if all(node.state == UNREACHABLE for node in manifest.nodes):
        raise UserError("\n".join(f"{node.name}: {node.problem}" for node in manifest.nodes))
    if job.window_ends_now and run.status_received_at:
        manifest.end = run.status_received_at.astimezone(manifest.end.tzinfo)
    dest.with_name(MASKING_WARNINGS).write_text("\n".join([*redactor.warnings, *run.check.warnings()]), "utf-8")
    manifest.save(dest)
    return manifest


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
        items=sorted(ALL_ITEMS - _ITEMS),
        resources=sorted(scope.unconcerned),
    )
    return replace(job, items_by_node=dict.fromkeys(nodes, _ITEMS), local_node=None if options.from_node else asked)
