"""The tools that `ha-report mcp` offers.  Their docstrings and the descriptions of their arguments are what a model reads."""

from collections.abc import Callable
from functools import wraps
from typing import Annotated, Any

import click
from pydantic import Field

from ha_report.assistant import analysis_tools
from ha_report.assistant.answers import BadArgument, paged_text
from ha_report.assistant.around_tool import around
from ha_report.assistant.bundle_catalogue import BundleCatalogue
from ha_report.assistant.file_tools import compare_file, list_files, read_file
from ha_report.assistant.search_tool import search
from ha_report.commands.why import why_answer
from ha_report.common.times import instant

_TIME = 'in the zone of the logs: "2026-11-23 03:12:45", or "03:12:45" in their last 24 hours'
Bundle = Annotated[str, Field(description="Which bundle; needed only if there are several.")]
Node = Annotated[str, Field(description="Only this node.")]
Files = Annotated[str, Field(description='Only files whose name contains this, or matches it: "journal", "*.conf".')]
Since = Annotated[str, Field(description=f"From this time on, {_TIME}.")]
Until = Annotated[str, Field(description="Up to this time.")]
Skip = Annotated[int, Field(ge=0, le=1_000_000, description="To go on after a cut answer: the number that it gives.")]
Seconds = Annotated[int, Field(ge=0, le=86_400)]
_INCOMPLETE = "Some of the input could not be read or understood. The tool `files` lists those parts first."


class Tools:
    """The MCP tools, which work on the bundles of a catalogue."""

    def __init__(self, catalogue: BundleCatalogue) -> None:
        self._catalogue = catalogue

    def offered(self) -> list[Callable[..., str]]:
        """Return the tools, in the order in which they are usually needed."""
        first: list[Callable[..., str]] = [self.bundles] if self._catalogue.has_choice else []
        of_a_bundle: list[Callable[..., str]] = [self.report, self.around, self.search, self.read, self.facts, self.why, self.compare, self.files, self.audit]  # fmt: skip
        return [*first, *map(self._warning_if_incomplete, of_a_bundle)]

    def _warning_if_incomplete(self, tool: Callable[..., str]) -> Callable[..., str]:
        """Wrap a tool, so that a model does not take what could not be read for absent."""

        @wraps(tool)
        def call(**arguments: Any) -> str:
            if not self._catalogue[arguments["bundle"]].problems:
                return tool(**arguments)
            try:
                return f"{tool(**arguments)}\n{_INCOMPLETE}"
            except BadArgument as error:
                raise BadArgument(f"{error.message} {_INCOMPLETE}") from error

        return call

    def bundles(self, skip: Skip = 0) -> str:
        """List the bundles to choose from. Every other tool needs one of these names as `bundle`."""
        return self._catalogue.listing(skip)

    def report(
        self,
        bundle: Bundle = "",
        brief: Annotated[bool, Field(description="Only one screen, without the proof.")] = False,
        skip: Skip = 0,
        incident: Annotated[
            int | str, Field(description="Another incident: its number in the answer, or its time.")
        ] = "",
    ) -> str:
        """Start here. What is down and since when, the cause as far as rules can tell, what changed before, the steps to
        take, and the lines that prove it. The first call on a large bundle takes a while.
        """  # noqa: D205 - one paragraph, as in all tools
        return analysis_tools.report(self._catalogue[bundle], skip, brief=brief, choice=str(incident))

    def around(
        self,
        time: Annotated[str, Field(description=f"The moment, {_TIME}.")],
        bundle: Bundle = "",
        seconds_before: Seconds = 60,
        seconds_after: Seconds = 5,
        node: Node = "",
        file: Files = "",
        routine: Annotated[bool, Field(description="Also show routine and repeated lines.")] = False,
        skip: Skip | None = None,
    ) -> str:
        """Show the lines of all logs of all nodes near a moment, merged in order of time, each with file and line. Logins,
        the cluster's bookkeeping and repetitions are left out. Use it at the time of the first failure, to see the
        failing program's own words and the commands and jobs that ran just before.
        """  # noqa: D205
        opened = self._catalogue[bundle]
        moment_us = opened.parse_moment("time", time)
        return around(opened, moment_us, seconds_before, seconds_after, node, file, skip, routine=routine)

    def search(
        self,
        pattern: Annotated[str, Field(description=r"A regular expression (RE2), ignoring case: denied|:5432\b")],
        bundle: Bundle = "",
        node: Node = "",
        file: Files = "",
        since: Since = "",
        until: Until = "",
        context: Annotated[int, Field(ge=0, le=10, description="Lines to show before and after each match.")] = 0,
        skip: Skip = 0,
    ) -> str:
        """Find lines in all files, like grep -n: in logs, also compressed ones, in configurations, and in what was collected
        on processes, ports, disks, paths, packages and jobs. Use it to look up a path, port, address, user or setting that
        an error names; COMMAND= finds what people ran with sudo. With since or until, only logs are searched.
        """  # noqa: D205
        opened = self._catalogue[bundle]
        return search(opened, pattern, node, file, opened.period(since, until), context, skip)

    def read(
        self,
        file: Annotated[str, Field(description="Its name as other answers give it: node01/journal.log")],
        bundle: Bundle = "",
        first_line: Annotated[int, Field(description="A negative number counts from the end.")] = 1,
        lines: Annotated[int, Field(ge=1, le=2000)] = 200,
        skip: Skip = 0,
    ) -> str:
        """Read numbered lines of one file, also of a compressed one. Use it for a configuration, or for the whole of a
        line that another answer cut.
        """  # noqa: D205
        return read_file(self._catalogue[bundle], file, first_line, lines, skip)

    def facts(
        self,
        bundle: Bundle = "",
        resource: Annotated[str, Field(description="Only this resource, group or clone.")] = "",
        node: Node = "",
        since: Since = "",
        until: Until = "",
        skip: Skip = 0,
    ) -> str:
        """List what happened, in order of time, each with the lines that show it: where resources ran, failed, moved or
        were banned; when nodes left, booted or were fenced; what people and jobs changed. Leave out `resource` to see
        the changes and jobs.
        """  # noqa: D205
        opened = self._catalogue[bundle]
        return analysis_tools.facts(opened, resource, node, opened.period(since, until), skip)

    def why(
        self,
        bundle: Bundle = "",
        resource: Annotated[str, Field(description="By default, every resource that is down.")] = "",
        node: Annotated[str, Field(description="Trace each reason on this node to its root.")] = "",
        at: Annotated[str, Field(description=f"Explain this moment instead of the last one, {_TIME}.")] = "",
        moves: Annotated[bool, Field(description="Explain each start, stop and move instead.")] = False,
        skip: Skip = 0,
    ) -> str:
        """Say why the scheduler runs a resource on a node, or does not: the constraint, rule, attribute, failure or
        dependency that decides. Use it when a resource is stopped or misplaced without having failed.
        """  # noqa: D205
        opened = self._catalogue[bundle]
        real_resource = analysis_tools.resource_named(opened, resource) if resource else None
        real_node = opened.nodes[opened.node(node)] if node else None
        moment = instant(opened.parse_moment("at", at)).isoformat() if at else None
        try:
            text = why_answer(
                opened.data,
                opened.mask,
                analysis_tools.WIDE_TERMINAL,
                real_resource,
                real_node,
                moment,
                None,
                moves=moves,
            )
        except click.ClickException as error:
            raise BadArgument(opened.mask(str(error.message)).replace("--at", "`at`")) from error
        return paged_text("The scheduler's reasons.", text, skip)

    def compare(
        self,
        file: Annotated[str, Field(description="Its name within a node's directory: corosync.conf")],
        bundle: Bundle = "",
        node: Annotated[str, Field(description="Needed only if more than two nodes have the file.")] = "",
        other_node: str = "",
        skip: Skip = 0,
    ) -> str:
        """Show how one file differs between two nodes. Use it when something works on one node and fails on another."""
        return compare_file(self._catalogue[bundle], file, node, other_node, skip)

    def files(self, bundle: Bundle = "", node: Node = "", file: Files = "", skip: Skip = 0) -> str:
        """List the files of the bundle with their lengths, the period of each log, and what could not be read."""
        return list_files(self._catalogue[bundle], node, file, skip)

    def audit(
        self,
        bundle: Bundle = "",
        everything: Annotated[bool, Field(description="Also the details of advice, and checks that passed.")] = False,
        skip: Skip = 0,
    ) -> str:
        """Say whether the next failover will work: simulates the loss of each node and checks the set-up. It is about the
        future, and does not explain an outage.
        """  # noqa: D205
        return analysis_tools.audit(self._catalogue[bundle], skip, everything=everything)
