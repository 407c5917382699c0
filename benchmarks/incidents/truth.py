"""What really happened in an incident: `truth.json`, beside its bundle."""

import json
from dataclasses import asdict, dataclass
from pathlib import Path


@dataclass(frozen=True)
class Truth:
    """What was broken, by construction, and how the cluster ended up, as Pacemaker told."""

    seed: int
    service: str
    fault: str
    agent: str
    resource: str
    group: str
    thing: str
    patterns: list[str]  # a text names the thing if all of them match; none for a control
    command: str
    undo: str
    broken: list[str]  # nodes
    trigger: str
    trace: str
    noise: list[str]
    decoys: list[str]
    failed: dict[str, list[str]]  # the nodes on which each resource failed
    running: dict[str, str | None]  # the node of each resource at the end
    systemd: bool = False  # the nodes have it

    def write(self, folder: Path) -> None:
        """Store it in an incident's folder."""
        (folder / "truth.json").write_text(json.dumps(asdict(self), indent=2) + "\n")


def truth_in(folder: Path) -> Truth:
    """Return the truth of an incident's folder."""
    return Truth(**json.loads((folder / "truth.json").read_text()))
