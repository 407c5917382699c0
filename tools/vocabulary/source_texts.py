"""Reads the texts of software, and of versions, that Debian 12 does not have from their repositories."""
# ruff: noqa: S603, S607 - it runs git

import io
import re
import subprocess
import tarfile
from collections.abc import Iterator
from pathlib import Path

from tools.vocabulary.package_texts import PEOPLE, PROSE

# Each project with its repository on GitHub, and the tags with the directories of their programs.
SOURCES = {
    "pacemaker": (
        "ClusterLabs/pacemaker",
        {
            "Pacemaker-1.1.12": "attrd cib crmd fencing lib lrmd mcp pengine tools",
            "Pacemaker-1.1.24": "attrd cib crmd fencing lib lrmd mcp pengine tools",
            "Pacemaker-3.0.3": "daemons include lib tools",
        },
    ),
    "resource-agents": ("SUSE/SAPHanaSR", {"v0.162.5": "ra srHook", "a1.3.5": "ra srHook"}),
}
_PART_OF_C = re.compile(
    r"""/\*.*?\*/|//[^\n]*|'(?:\\.|[^'\\])'|"(?P<string>(?:\\.|[^"\\\n])*)"|^(?P<function>\w+)\(""",
    re.DOTALL | re.MULTILINE,
)


def source_texts(project: str, folder: Path) -> Iterator[str]:
    """Yield the strings and the names of functions of `project`, which is cloned into `folder` unless it is there."""
    repository, directories_by_tag = SOURCES[project]
    clone = folder / f"{repository.partition('/')[2]}.git"
    if not clone.exists():
        subprocess.run(["git", "clone", "--quiet", "--bare", f"https://github.com/{repository}", clone], check=True)
    for tag, directories in directories_by_tag.items():
        packed = subprocess.run(
            ["git", "-C", clone, "archive", tag, *directories.split()], check=True, capture_output=True
        )
        with tarfile.open(fileobj=io.BytesIO(packed.stdout)) as archive:
            for member in archive:
                if "/tests/" not in member.name and member.isfile() and (file := archive.extractfile(member)):
                    texts = texts_in_source(member.name, file.read().decode("utf-8", "replace"))
                    yield from (text for text in texts if not PEOPLE.search(text))


def texts_in_source(name: str, source: str) -> Iterator[str]:
    """Yield what the program in the file `name` can print.  Pacemaker logs the names of its functions."""
    if name.endswith((".c", ".h")):
        yield from (part[part.lastindex] for part in _PART_OF_C.finditer(source) if part.lastindex)
    elif source.startswith("#!") or name.endswith(("-lib", ".py")):
        yield from (line for line in source.splitlines() if not PROSE.match(line))
