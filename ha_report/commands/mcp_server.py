"""Serves the tools with the SDK of the Model Context Protocol.

The protocol runs in a thread of its own, and the tools in the main thread, one after the other: the analysis is not made
for threads, and only the main thread is interrupted by a signal, so that it removes the unpacked files.
"""

import inspect
import threading
from collections.abc import Callable
from concurrent.futures import Future
from contextlib import suppress
from functools import partial, wraps
from queue import Empty, SimpleQueue
from typing import Any

import anyio
import click
from mcp.server.mcpserver import MCPServer
from mcp.server.mcpserver.exceptions import ToolError
from mcp.types import ToolAnnotations

from ha_report import __version__
from ha_report.assistant.answers import LONG_LINE, truncate
from ha_report.assistant.bundle_catalogue import BundleCatalogue
from ha_report.assistant.prompts import INSTRUCTIONS, INVESTIGATE
from ha_report.commands.mcp_tools import Tools
from reports.text.control_characters import one_line

_READS_ONLY = ToolAnnotations(read_only_hint=True, destructive_hint=False, idempotent_hint=True, open_world_hint=False)
_Job = tuple[Callable[[], str], Future[str]]
_Jobs = SimpleQueue[_Job | None]  # None: the client has gone
_POLL_INTERVAL_S = 0.5


class _Server(MCPServer[None]):
    """Rejects unknown tool arguments, which the SDK would silently ignore."""

    async def call_tool(self, name: str, arguments: dict[str, Any], context: Any = None) -> Any:
        parameters_by_tool = {tool.name: tool.input_schema["properties"] for tool in await self.list_tools()}
        if name not in parameters_by_tool:
            raise ToolError(f"There is no tool {truncate(name, 100)!r}. Use one of: {', '.join(parameters_by_tool)}.")
        if unknown_names := arguments.keys() - parameters_by_tool[name].keys():
            raise ToolError(
                f"{name} has no argument {truncate(min(unknown_names), 100)!r}. It takes: {', '.join(parameters_by_tool[name])}."
            )
        non_null_arguments = {key: value for key, value in arguments.items() if value is not None}
        return await super().call_tool(name, non_null_arguments, context)


def serve(catalogue: BundleCatalogue) -> None:
    """Answer requests on standard input until that is closed."""
    jobs: _Jobs = SimpleQueue()
    server = _Server("ha-report", instructions=INSTRUCTIONS, version=__version__, log_level="WARNING")
    for tool in Tools(catalogue).offered():
        description = " ".join(inspect.cleandoc(tool.__doc__ or "").split())
        server.add_tool(
            _in_main_thread(tool, jobs), description=description, annotations=_READS_ONLY, structured_output=False
        )
    server.prompt()(investigate)
    ended: Future[None] = Future()
    ended.add_done_callback(lambda _: jobs.put(None))
    threading.Thread(
        target=_run_into_future, args=(lambda: anyio.run(server.run_stdio_async), ended), daemon=True
    ).start()
    for call, answer in iter(partial(_next_job, jobs), None):
        _run_into_future(call, answer)
    ended.result()


def investigate(question: str = "") -> str:
    """Find the cause of an outage, with a file and line behind each claim."""
    return f"{INVESTIGATE}\n\nThe question: {question}" if question else INVESTIGATE


def _next_job(jobs: _Jobs) -> _Job | None:
    """Poll for the next job, since a blocking wait misses signals that arrive just before it or in another thread."""
    while True:
        with suppress(Empty):
            return jobs.get(timeout=_POLL_INTERVAL_S)


def _run_into_future(call: Callable[[], Any], result: Future[Any]) -> None:
    try:
        result.set_result(call())
    except Exception as error:  # noqa: BLE001 - raised again in the thread that waits for it
        result.set_exception(error)


def _in_main_thread(tool: Callable[..., str], jobs: _Jobs) -> Callable[..., str]:
    """Wrap a tool so that it runs in the main thread.  Only the messages of user errors reach the client."""

    @wraps(tool)
    def call(**arguments: Any) -> str:
        answer: Future[str] = Future()
        jobs.put((partial(tool, **arguments), answer))
        try:
            return answer.result()
        except click.ClickException as error:
            raise ToolError(truncate(one_line(error.message), LONG_LINE)) from error

    return call
