"""The installed `ha-report mcp`, driven by the SDK's own client."""

import re
import sys
from contextlib import contextmanager
from pathlib import Path

import mcp
from anyio import from_thread

PROGRAM = str(Path(sys.executable).with_name("ha-report"))


class Session:
    def __init__(self, portal, client):
        self.portal, self.client = portal, client

    def result(self, tool, **arguments):
        result = self.portal.call(self.client.call_tool, tool, arguments)
        [content] = result.content
        return content.text, bool(result.is_error)

    def __call__(self, tool, **arguments):
        text, is_error = self.result(tool, **arguments)
        assert not is_error, text
        return text

    def error(self, tool, **arguments):
        text, is_error = self.result(tool, **arguments)
        assert is_error, text
        return text

    def rows(self, tool, **arguments):
        return data_in(self(tool, **arguments))

    def all_rows(self, tool, **arguments):
        """Follow what each answer says on how to go on."""
        rows = []
        while True:
            text = self(tool, **arguments)
            rows += data_in(text)
            remarks = text.rpartition("</bundle-data>")[2]
            if not (more := re.search(r"(?:To go on|Narrow the search), .* (skip|first_line)=(\d+)", remarks)):
                return rows
            arguments[more[1]] = int(more[2])


def data_in(answer):
    return answer.partition("<bundle-data>\n")[2].rpartition("\n</bundle-data>")[0].splitlines()


@contextmanager
def served(*arguments, env=None):
    server = mcp.StdioServerParameters(
        command=PROGRAM, args=["mcp", *map(str, arguments)], env={"TZ": "UTC", **(env or {})}
    )
    with from_thread.start_blocking_portal() as portal, portal.wrap_async_context_manager(mcp.Client(server)) as client:
        yield Session(portal, client)
