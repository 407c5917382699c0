"""Makes a run small enough to be kept with the project.

It keeps the logs without the CIB manager's copies of results, the status, the CIB and the latest scheduler input.
Without a pacemaker.log, it also keeps the first input of each configuration.
"""

import bz2
import hashlib
import io
import json
import lzma
import re
import shutil
import tarfile
import xml.etree.ElementTree as ET
from collections.abc import Iterator
from pathlib import Path

from tests.lab.truth.forms import BUNDLE, MANIFEST, Files, files_of
from tests.lab.truth.questions import questions_of
from tests.lab.truth.recording import Recording

STORED = Path(__file__).resolve().parents[2] / "data/recorded"
KEPT = set(
    "DC RUNNING STOPPED boots.txt boot_ends.txt cib.xml corosync.conf corosync.log corosync_status.txt crm_mon.txt "
    "crm_mon.xml fence_history.txt journal.log members.txt pacemaker.log quorum.txt services.txt syslog time.txt".split()
)
LATEST_INPUTS = 1  # of the scheduler, on each node
# More than half of pacemaker.log: the CIB manager's copy of each result, which the controller has logged, too.
STATUS_REQUEST = re.compile(
    r"pacemaker-based .*(Completed|Forwarding) cib_\w+ operation for section (/cib/|//node_state|)(status|\[)"
)
DIFF = re.compile(r"pacemaker-based .*info: (?:Diff: (?P<side>---|\+\+\+) (?P<epoch>\d+\.\d+)|[-+]{1,2} )")


def without_status_changes(lines: list[str]) -> Iterator[str]:
    """Leave out each diff of the CIB that keeps its epoch, and the request that made it."""
    first, epoch, is_status = "", "", False
    for line in lines:
        found = DIFF.search(line)
        if found and found["side"] == "---":
            first, epoch = line, found["epoch"]
        elif found and found["side"]:
            is_status = found["epoch"] == epoch
            yield from () if is_status else (first, line)
        elif not (is_status if found else STATUS_REQUEST.search(line)):
            yield line


def trimmed(files: Files, created: dict[str, float]) -> Files:
    kept = {name: content for name, content in files.items() if name.partition("/")[2] in KEPT}
    for name, content in files.items():
        if name.endswith("/pacemaker.log"):
            kept[name] = "".join(without_status_changes(content.decode().splitlines(keepends=True))).encode()
    for node in {name.partition("/")[0] for name in kept}:
        inputs = sorted((name for name in files if name.startswith(f"{node}/pengine/")), key=created.__getitem__)
        kept |= {name: files[name] for name in inputs[-LATEST_INPUTS:]}
        if f"{node}/pacemaker.log" not in files:  # then only the inputs show changes of the configuration
            kept |= {name: files[name] for name in {epoch_of(files[name]): name for name in reversed(inputs)}.values()}
    return {MANIFEST: manifest_of(kept, files[MANIFEST])} | kept


def epoch_of(scheduler_input: bytes) -> str | None:
    return ET.fromstring(bz2.decompress(scheduler_input)).get("epoch")


def manifest_of(files: Files, original: bytes) -> bytes:
    """Return the manifest for what is left, so that the report does not take the bundle for a damaged one."""
    manifest = json.loads(original)
    for node in manifest["nodes"]:
        paths = {f"{node['name']}/{item['name']}": item for item in node["items"]}
        node["items"] = [
            item | {"bytes": len(files[path]), "sha256": hashlib.sha256(files[path]).hexdigest(), "command": None}
            for path, item in paths.items()
            if path in files
        ]
        node["problem"] = node["problem"] and re.sub(r"/\S+", "...", node["problem"])  # a path of the lab
    return json.dumps(manifest).encode()


def write_archive(files: Files, created: dict[str, float], path: Path) -> None:
    with lzma.open(path, "wb", preset=9 | lzma.PRESET_EXTREME) as out, tarfile.open(fileobj=out, mode="w") as archive:
        for name in sorted(files, key=lambda name: name.split("/")[::-1]):  # like files side by side compress best
            member = tarfile.TarInfo(f"bundle/{name}")
            member.size, member.mtime = len(files[name]), int(created[name])
            archive.addfile(member, io.BytesIO(files[name]))


def store(run: Path, folder: Path = STORED) -> Path:
    """Copy a run into `folder` as STORY-SEED, with only those files of its bundles from which facts are made."""
    chosen = Recording(run).chosen
    target = folder / f"{chosen['story']}-{chosen['seed']}"
    shutil.rmtree(target, ignore_errors=True)
    shutil.copytree(run, target, ignore=shutil.ignore_patterns(BUNDLE.name, "cib.xml"))
    for place in (run, *questions_of(run)):
        if (place / BUNDLE).exists():
            files, created = files_of(place)
            write_archive(trimmed(files, created), created, target / place.relative_to(run) / BUNDLE)
    return target
