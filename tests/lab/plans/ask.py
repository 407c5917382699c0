"""ask.py BUNDLE OPTION...: runs `ha-report status`, and keeps a copy of the bundle, which the command deletes."""

import shutil
import sys
from pathlib import Path
from typing import Any
from unittest import mock

from ha_report.commands import live_cluster, status
from ha_report.commands.main import main
from ha_report.commands.status_scope import Scope


def ask(copy: str, *options: str) -> None:
    real_collect = live_cluster.collect

    def collect(dest: Path, *arguments: Any, **named: Any) -> Any:
        manifest = real_collect(dest, *arguments, **named)
        shutil.copytree(dest, copy, dirs_exist_ok=True)
        return manifest

    def asking_scope(*arguments: Any, **named: Any) -> Scope:
        """The plan must be the one that people read, but only the text format asks the databases."""
        return Scope(*arguments, **named)._replace(ask_databases=True)

    with mock.patch.object(live_cluster, "collect", collect), mock.patch.object(status, "Scope", asking_scope):
        main(["status", *options])


if __name__ == "__main__":
    ask(*sys.argv[1:])
