"""Lets the real crm_simulate decide on the scheduler inputs of a source and of its archive from `share`.

It uses nothing of the masking, not even the map: a pseudonym stands for the name in the same place of the original CIB.
"""

import bz2
import re
import subprocess
import tarfile
import tempfile
from collections import Counter
from functools import lru_cache
from pathlib import Path, PurePosixPath
from typing import NamedTuple
from xml.etree.ElementTree import ParseError, fromstring

INPUT = re.compile(r"pe-(?:input|warn|error)-\d+(?:\.bz2)?")
NAMED = ("primitive", "group", "clone", "master", "bundle", "lrm_resource")


class Replay(NamedTuple):
    """The verdict on one input."""

    name: str
    difference: str | None


def inputs_in(source):
    """Return the distinct inputs in an archive or below a folder, by their names and the versions of their CIBs."""
    inputs = {}
    for name, content in _files_in(source):
        try:
            text = bz2.decompress(content) if content.startswith(b"BZh") else content
            root = fromstring(text)
        except OSError, ValueError, ParseError:  # Pacemaker could not read it either
            continue
        version = tuple(map(root.get, ("admin_epoch", "epoch", "num_updates", "execution-date")))
        inputs[name, version] = text
    return inputs


def _files_in(source):
    for path in filter(Path.is_file, [source, *sorted(source.rglob("*"))]):
        if INPUT.fullmatch(path.name):
            yield path.name, path.read_bytes()
        elif re.search(r"\.tar\b|\.t.z$", path.name) and tarfile.is_tarfile(path):
            with tarfile.open(path) as tar:
                for member in tar:
                    if member.isfile() and INPUT.fullmatch(name := PurePosixPath(member.name).name):
                        yield name, tar.extractfile(member).read()


@lru_cache(256)  # the bundles of a series have the same inputs
def actions_on(cib):
    """Return the actions of the transition as (task, resource, interval, node); None if crm_simulate refuses the CIB."""
    with tempfile.TemporaryDirectory() as scratch:
        Path(scratch, "cib.xml").write_bytes(cib)
        command = ["crm_simulate", "--quiet", "--run", "--xml-file", "cib.xml", "--save-graph", "graph.xml"]
        if subprocess.run(command, cwd=scratch, capture_output=True, check=False).returncode:
            return None
        graph = fromstring(Path(scratch, "graph.xml").read_bytes())
    return [_described(action) for action in graph.iterfind("synapse/action_set/*")]


def _described(action):
    task, node = action.get("operation"), action.get("on_node", "")
    resource, settings = action.find("primitive"), action.find("attributes")
    name = action.get("operation_key", "") if resource is None else resource.get("id")
    return task, name, "" if settings is None else settings.get("CRM_meta_interval", ""), node


def _names_in(cib):
    for element in fromstring(cib).iter():
        if element.tag in NAMED:
            yield element.get("id")
        elif element.tag in ("node", "node_state"):
            yield element.get("uname", "")
        elif element.get("name") == "remote-node":
            yield element.get("value")


def difference(original, published):
    """Return how the scheduler decides differently on a published CIB, or None."""
    before, after = actions_on(original), actions_on(published)
    if after is None:
        return "crm_simulate refuses it"
    real = {new: old for old, new in zip(_names_in(original), _names_in(published), strict=True) if new}
    pseudonym = re.compile(
        "(?:{})(?!\\d)".format("|".join(map(re.escape, sorted(real, key=len, reverse=True))) or "(?!)")
    )

    def with_real_names(action):
        return tuple(pseudonym.sub(lambda match: real[match[0]], word) for word in action)

    before, after = Counter(before), Counter(map(with_real_names, after))
    parts = {"lost": before - after, "new": after - before}
    texts = [
        f"{what}: {', '.join(' '.join(filter(None, each)) for each in part)}" for what, part in parts.items() if part
    ]
    return "; ".join(texts) or None


def replays(originals, archive):
    """Yield the verdict on each of the `inputs_in` a source that crm_simulate accepts."""
    published = inputs_in(archive) if archive.exists() else {}
    for key, original in originals.items():
        if actions_on(original) is not None:
            yield Replay(key[0], difference(original, published[key]) if key in published else "the archive lacks it")
