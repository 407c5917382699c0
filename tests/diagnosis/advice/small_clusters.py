"""Reads a few files as a cluster, and shows what is advised for it."""

import tempfile
from contextlib import contextmanager
from pathlib import Path

from ha_report.results.step import commands_in
from tests.diagnosis.advice.all_commands import as_steps
from tests.reading.sources import write
from tests.support.cluster_data import data_of

NODES = "node 1: red\nnode 2: blue\n"


@contextmanager
def cluster_of(files, resources=""):
    """Give the data of some files, and of a configuration with the nodes red and blue."""
    with tempfile.TemporaryDirectory() as folder:
        configuration = {"crm.txt": f"{NODES}{resources}\nproperty stonith-enabled=true\n"}
        given = {name: text for name, text in (configuration | files).items() if text is not None}
        with data_of(write(Path(folder), given)) as data:
            yield data


def interface(name, *addresses, flags="UP,LOWER_UP"):
    """Return an interface as `ip addr` shows it."""
    lines = (f"    inet{'6' * (':' in each)} {each} scope global\n" for each in addresses)
    return f"2: {name}: <BROADCAST,{flags}> mtu 1500\n{''.join(lines)}"


def texts(advised):
    """Return the commands, without the spellings for pcs."""
    return [command.text for command in commands_in(as_steps(advised)) if command.tool != "pcs"]


def sentences(advised):
    return " ".join(step.sentence for step in as_steps(advised))
