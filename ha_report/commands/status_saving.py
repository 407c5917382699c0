"""`status --save`: keeps what `status` has gathered as the archive of an ordinary bundle."""

import os
from collections.abc import Sequence
from contextlib import closing
from pathlib import Path

from collectors.archives.pack import pack_new
from collectors.collect import CollectionRun
from collectors.description import description
from collectors.node import ssh
from collectors.node.program import CollectionScope
from collectors.redaction.hold_until_masked import BlockStore
from collectors.redaction.mask_file import Redactor
from ha_report import __version__
from ha_report.commands.collect import parse_options
from ha_report.commands.collect_job import repeated_options
from ha_report.commands.incomplete_input import print_problems
from ha_report.commands.live_cluster import BUNDLE_FOLDER
from ha_report.commands.status_collection import ALL_ITEMS, MASKING_WARNINGS
from ha_report.commands.status_queries import LiveState
from ha_report.common.times import SECOND, instant
from ha_report.errors import DestinationExists, UserError
from ha_report.files import bundle_format
from ha_report.files.bundle_format import Manifest, NodeRecord, NotExamined
from ha_report.files.destination import refuse_links, write_private

_CIB = "cib.xml"


def check_destination(archive: Path) -> None:
    """Raise UserError unless `archive` can be a new file."""
    if not os.access(f"{archive.parent}/", os.W_OK | os.X_OK):
        raise UserError(f"{archive.parent} is not a directory that you can write to.\nGive --save another place.")
    if os.path.lexists(archive):
        refuse_links(archive)
        raise DestinationExists(f"{archive} already exists.\nGive --save the name of a new file.")


def save(folder: Path, live: LiveState | None, archive: Path, secrets: Sequence[str] = ()) -> list[str]:
    """Archive the bundle that was collected into `folder`, or else the CIB and the look at the nodes; return what went wrong."""
    bundle = folder / BUNDLE_FOLDER
    try:
        if live and not bundle_format.is_bundle(bundle):
            bundle = folder / "cib-only"
            _write_bundle_of_cib(live, bundle, secrets)
        else:
            print_problems((folder / MASKING_WARNINGS).read_text("utf-8").splitlines())
        write_private(bundle / bundle_format.DESCRIPTION, description(bundle_format.load(bundle)))
        pack_new(bundle, archive)
    except OSError as error:
        return [f"{archive} could not be written: {error.strerror or error}"]
    return []


def _write_bundle_of_cib(live: LiveState, bundle: Path, secrets: Sequence[str]) -> None:
    files = {live.node: {_CIB: live.cib}}
    for node, contents in live.files.items():
        files.setdefault(node, {}).update(contents)
    time = instant(live.time_us).astimezone()
    Manifest(
        version=__version__,
        cluster=live.data.cluster.name,
        begin=time,
        end=time,
        created=time,
        asked=repeated_options(parse_options(["--quick", "--service-config=none"])) | {"secrets": list(secrets)},
        nodes=_write_masked(live, files, bundle, Redactor(secrets)),
        not_examined=NotExamined(
            nodes=[node.name for node in live.data.nodes if node.name not in files],
            items=sorted(ALL_ITEMS.difference(*files.values())),
        ),
    ).save(bundle)


def _write_masked(
    live: LiveState, files: dict[str, dict[str, bytes]], bundle: Path, redactor: Redactor
) -> list[NodeRecord]:
    """Pass the files of each node through the collector, so that they are masked and checked like any other."""
    run = CollectionRun(CollectionScope(0, 0, 0), live.login.access, redactor, lambda _: None, here=live.local_node)
    with closing(BlockStore(bundle)) as store:
        receivers = {node: run.new_receiver(ssh.check_name(node), bundle / node, store) for node in files}
        for node, receiver in receivers.items():
            receiver.record.state = bundle_format.COMPLETE
            for name, content in files[node].items():
                receiver.adopt(name, content, live.time_us / SECOND)
        for node, receiver in receivers.items():
            receiver.write_files(files[node])
        run.check_files(bundle, redactor)
        for node, receiver in receivers.items():
            run.update_record(receiver, files[node], written=True)
    print_problems([*redactor.warnings, *run.check.warnings()])
    return [receiver.record for receiver in receivers.values()]
