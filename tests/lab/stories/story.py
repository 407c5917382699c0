"""A played story: its truth, as far as one view of it can show that, beside what ha-report makes of that view."""

import json
import re
import tempfile
from datetime import UTC, datetime
from functools import cached_property
from pathlib import Path
from typing import NamedTuple

from click.testing import CliRunner

from ha_report.commands.main import main

SLACK_S = 2  # for the polling, whole seconds in crm_mon, and an agent's run time
VIEWS = ("full", "card", "dc-log")
# A syslog names no constraint or meta attribute.  Only crm_mon shows a standby, a block or "1 DISABLED".
HIDDEN_HOLDS = {"full": (), "card": ("ban", "move"), "dc-log": ("ban", "move", "standby", "disabled", "blocked")}
DISABLED = ("disabled", None)
_ROW = re.compile(r"^  (?:by )?(\d\d:\d\d:\d\d) +(.*(?:\n {8,}.*)*)", re.MULTILINE)


class Outage(NamedTuple):
    begin: float
    proven: float  # from when the files prove it
    end: float
    is_fault: bool


def seconds(text: str | None) -> float | None:
    return datetime.fromisoformat(text).timestamp() if text else None


def clock(time: float) -> str:
    return f"{datetime.fromtimestamp(time, UTC):%T}"


def source_of(folder: Path, view: str) -> Path:
    """Return the input of a view.  The log of the DC is also a part of the card."""
    if view == "full":
        return folder / "full/bundle.tar.xz"
    if view == "dc-log" and not (folder / view).exists():
        dc = json.loads((folder / "truth.json").read_text())["end"]["dc"]
        return folder / "card" / dc / "ha-log"
    return folder / view


class Story:
    def __init__(self, folder: Path, view: str) -> None:
        self.view, self.source = view, source_of(folder, view)
        self.truth = json.loads((folder / "truth.json").read_text())
        self.end = self.truth["end"]
        self.is_down = not self.end["runs_on"]
        self.deaths = self.moves("dies")
        self.holds = {(hold["kind"], hold["node"]) for hold in self.end["holds"]}
        self.holds.update(("move", node) for node in self.end["moved_to"])
        self.visible_holds = {hold for hold in self.holds if hold[0] not in HIDDEN_HOLDS[view]}

    def moves(self, verb: str) -> list[dict]:
        return [move for move in self.truth["moves"] if move["move"] == verb]

    def run(self, command: str, *options: str) -> str:
        runner = CliRunner(env={"TZ": "UTC", "COLUMNS": "80"})
        return runner.invoke(main, [command, str(self.source), *options], catch_exceptions=False).stdout

    @cached_property
    def files(self) -> dict[str, str]:
        """The texts that `analyze` writes."""
        with tempfile.TemporaryDirectory() as scratch:
            self.run("analyze", "-o", f"{scratch}/report")
            names = ("report.json", "report.md", "postmortem.md", "index.html")
            return {name: Path(scratch, "report", name).read_text() for name in names}

    @cached_property
    def report(self) -> dict:
        return json.loads(self.files["report.json"])

    @cached_property
    def verdict(self) -> dict:
        return json.loads(self.run("show", "--format", "json"))

    @cached_property
    def screen(self) -> str:
        return self.run("show")

    @property
    def text(self) -> str:
        """The first screen in one line."""
        return " ".join(self.screen.split())

    @property
    def rows(self) -> list[tuple[str, str]]:
        """The dated rows of the first screen."""
        return [(time, " ".join(text.split())) for time, text in _ROW.findall(self.screen)]

    @property
    def now(self) -> float:
        return seconds(self.report["state"]["time"])

    @cached_property
    def failures(self) -> list[dict]:
        """The failed operations.  A node that was not yet the DC has not logged those of the other."""
        if self.view != "dc-log":
            return self.truth["failures"]
        logged = "".join(str(entry["text"]) for entry in self.report["timeline"])
        return [
            each for each in self.truth["failures"] if each["node"] == self.end["dc"] or f"on {each['node']}" in logged
        ]

    @cached_property
    def outages(self) -> list[Outage]:
        """When the service really ran nowhere."""
        outages, begin, has_run = [], None, False
        for change in [*self.truth["changes"], {"time": self.now, "service": True}]:
            if not change["service"]:
                begin = begin or change["time"]
                continue
            if begin and (outage := self._outage(begin, change["time"], has_run=has_run)):
                outages.append(outage)
            begin, has_run = None, True
        return outages

    def _outage(self, begin: float, end: float, *, has_run: bool) -> Outage | None:
        token = self.truth["token"]
        if any(abs(death["time"] - begin) < SLACK_S for death in self.deaths):
            if self.view == "card":
                return Outage(begin, begin + token, end, is_fault=True)
            # Without its own log, a lost node may have run the service until the takeover.
            return Outage(begin, min(end, begin + 2.2 * token), end, is_fault=True)
        noticed = [failure["time"] for failure in self.failures if begin - SLACK_S <= failure["time"] <= end]
        if has_run:
            return Outage(begin, min(noticed, default=begin), end, is_fault=bool(noticed))
        return Outage(noticed[0], noticed[0], end, is_fault=True) if noticed else None

    @property
    def unplanned_outages(self) -> list[Outage]:
        """Those that a fault caused, and one that lasts although nobody has disabled the service."""
        return [each for each in self.outages if each.is_fault or (each.end == self.now and DISABLED not in self.holds)]
