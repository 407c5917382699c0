"""Notes what a cluster answers to `ha-report status`, and gives these answers to the command again without the cluster.

As a program, it waits for the arguments of `record` as a line of JSON.
"""

import json
import sys
import tarfile
import time
from pathlib import Path
from typing import Any, NoReturn
from unittest import mock

from click.testing import CliRunner, Result

from collectors import live_status, look
from ha_report.commands import live_cluster
from ha_report.commands.main import main
from ha_report.errors import UserError
from ha_report.files import bundle_format
from tests.lab.truth.forms import BUNDLE, Form, unpack
from tests.lab.truth.questions import QUESTION, notes_of

AS_JSON = ("--format", "json")


def status(node: str, *options: str) -> Result:
    return CliRunner().invoke(main, ["status", "--from-node", node, *options], catch_exceptions=False)


def record(folder: Path, occasion: str, node: str, ssh_config: str) -> None:
    """Run the command against the lab.  `begin` and `end` enclose all that it learnt of the cluster's state."""
    notes: dict[str, Any] = {"occasion": occasion, "node": node, "begin": time.time(), "outputs": {}}
    real_output, real_collect = live_status.remote_output, live_cluster.collect

    def remote_output(command: tuple[str, ...], asked: str, access: Any) -> bytes | None:
        output = real_output(command, asked, access)
        notes["outputs"][f"{asked} {command[0]}"] = output and output.decode()
        return output

    def collect(dest: Path, *arguments: Any) -> NoReturn:
        real_collect(dest, *arguments)
        notes["end"] = time.time()
        (folder / BUNDLE).parent.mkdir()
        with tarfile.open(folder / BUNDLE, "w:xz", preset=0) as archive:
            archive.add(dest, "bundle")
        sys.exit(0)  # the judge has the files read; here that would only take the processor from the nodes

    with (
        mock.patch.object(live_status, "remote_output", remote_output),
        mock.patch.object(live_cluster, "collect", collect),
    ):
        try:
            status(node, "--ssh-config", ssh_config, *AS_JSON)
        finally:
            notes.setdefault("end", time.time())
            (folder / QUESTION).write_text(json.dumps(notes, indent=1) + "\n")


def replay(question: Path, *options: str) -> Result:
    """Run this checkout's command, which gets only what the recorded one got."""
    notes = notes_of(question)

    def remote_output(command: tuple[str, ...], asked: str, _access: Any) -> bytes | None:
        if (key := f"{asked} {command[0]}") not in notes["outputs"]:
            raise UserError(f"{asked} did not answer.")
        return notes["outputs"][key] and notes["outputs"][key].encode()

    def collect(dest: Path, *_arguments: Any) -> bundle_format.Manifest:
        if not (question / BUNDLE).exists():
            raise UserError("No files were collected.")
        return bundle_format.load(unpack(question, Form.WHOLE, dest.parent).rename(dest))

    with (
        mock.patch.object(live_status, "remote_output", remote_output),
        mock.patch.object(live_cluster, "collect", collect),
        mock.patch.object(look, "outputs_by_node", return_value={}),  # no second sample was recorded
        mock.patch("time.time", return_value=notes["begin"]),
    ):
        return status(notes["node"], *options)


if __name__ == "__main__":
    place, *details = json.loads(input())
    record(Path(place), *details)
