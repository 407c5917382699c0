"""Writes the parameters that the agents of resource-agents have in any release, with the latest plain defaults.

python tools/agent_parameters.py CLONE_OF_RESOURCE_AGENTS
"""
# ruff: noqa: INP001 - a script, no package

import re
import subprocess
import sys
from collections import defaultdict
from pathlib import Path, PurePosixPath

TARGET = Path(__file__).resolve().parent.parent / "ha_report/knowledge/data/agent_parameters.txt"
HEAD = "# The parameters of the agents in heartbeat/ of resource-agents, {first} to {last}; by tools/agent_parameters.py.\n"
RELEASE = re.compile(r"agents-1\.0\.\d+|v(?:3\.9|[4-9]\.\d+)\.\d+")
NAME = re.compile(r"""<parameter name=\\?"([\w-]+)|add_parameter\(\s*"(\w+)""")
DEFAULT = re.compile(r"""^OCF_RESKEY_(\w+)_default=(["']?)([\w./-]+)\2$""")


def git(clone: str, *arguments: str) -> list[str]:
    """Return the lines that git prints."""
    command = ["git", "-C", clone, *arguments]
    return subprocess.run(command, check=True, capture_output=True).stdout.decode("utf-8", "replace").splitlines()  # noqa: S603


def main(clone: str) -> None:
    """Write the table."""
    releases = [tag for tag in git(clone, "tag", "--sort=version:refname") if RELEASE.fullmatch(tag)]
    names: dict[str, set[str]] = defaultdict(set)
    defaults: dict[tuple[str, str], str] = {}
    for release in releases:
        for line in git(
            clone, "grep", "-E", "<parameter name=|add_parameter|^OCF_RESKEY_.*_default=", release, "--", "heartbeat"
        ):
            _, path, text = line.split(":", 2)
            agent = PurePosixPath(path).name.removesuffix(".in").removesuffix(".c")
            if found := NAME.search(text):
                names[agent].add(found[1] or found[2])
            elif found := DEFAULT.match(text):
                defaults[agent.removesuffix("-common.sh"), found[1]] = found[3]
    rows = [
        " ".join([agent, *(f"{name}={defaults.get((agent, name), '')}".rstrip("=") for name in sorted(names[agent]))])
        for agent in sorted(names)
        if "." not in agent
    ]
    TARGET.write_text(HEAD.format(first=releases[0], last=releases[-1]) + "\n".join(rows) + "\n")


if __name__ == "__main__":
    main(sys.argv[1])
