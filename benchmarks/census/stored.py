"""A stored wave: a bundle, and a record of what was broken."""

import hashlib
import io
import json
import lzma
import tarfile
from dataclasses import asdict, dataclass, field
from pathlib import Path

WAVES = Path(__file__).parent / "waves"
NODES = ("node01", "node02")
BUNDLE = "in/bundle.tar.xz"
MANIFEST = "manifest.json"

Files = dict[str, bytes]


@dataclass(frozen=True)
class Case:
    """One program with one fault."""

    resource: str
    unit: str
    language: str
    fault: str
    told: str
    culprits: list[str]
    action: str | None  # that failed
    helper: str = ""
    processes: dict[str, list[int]] = field(default_factory=dict)  # of the unit and its helper, by node


@dataclass(frozen=True)
class Truth:
    """The contents of truth.json."""

    trigger: str  # the name of the scenario
    nodes: list[str]  # that have the faults
    broken_at: float
    failures: list[Case]
    survived: list[Case]
    unhealthy: list[str]  # resources that failed, but not provably of their fault

    @classmethod
    def of(cls, wave: Path) -> Truth:
        """Read the truth of a wave."""
        fields = json.loads((wave / "truth.json").read_text())
        cases = {key: [Case(**case) for case in fields[key]] for key in ("failures", "survived")}
        return cls(**fields | cases)

    def write(self, wave: Path) -> None:
        """Store it in a wave's folder."""
        (wave / "truth.json").write_text(json.dumps(asdict(self), indent=1) + "\n")


def waves_of(set_name: str) -> list[Path]:
    """Return the folders of a set's waves."""
    return sorted(path.parent for path in WAVES.glob(f"{set_name}-*/truth.json"))


def read_bundle(archive: Path) -> tuple[Files, dict[str, float]]:
    """Return the files of a bundle, and when each was written."""
    files, times = {}, {}
    with tarfile.open(archive) as tar:
        for member in tar:
            if file := tar.extractfile(member):
                name = member.name.partition("/")[2]
                files[name], times[name] = file.read(), float(member.mtime)
    return files, times


def write_bundle(files: Files, times: dict[str, float], archive: Path, preset: int = 9 | lzma.PRESET_EXTREME) -> None:
    """Pack changed files with a manifest that fits them, so that a report does not take the bundle for damaged."""
    files = files | {MANIFEST: _manifest(files)}
    archive.parent.mkdir(parents=True, exist_ok=True)
    with lzma.open(archive, "wb", preset=preset) as out, tarfile.open(fileobj=out, mode="w") as tar:
        for name in sorted(files, key=lambda name: name.split("/")[::-1]):  # like files side by side compress best
            member = tarfile.TarInfo(f"bundle/{name}")
            member.size, member.mtime = len(files[name]), int(times[name])
            tar.addfile(member, io.BytesIO(files[name]))


def _manifest(files: Files) -> bytes:
    manifest = json.loads(files[MANIFEST])
    for node in manifest["nodes"]:
        items = []
        for item in node["items"]:
            if content := files.get(f"{node['name']}/{item['name']}"):
                item.update(bytes=len(content), sha256=hashlib.sha256(content).hexdigest(), command=None)
                items.append(item)
        node["items"] = items
    return json.dumps(manifest, indent=2).encode()
