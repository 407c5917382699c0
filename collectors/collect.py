"""Collects from all nodes at the same time: each node has its own thread, session and folder.

What a node sent is kept even if the node fails later; its record says what is missing and why.
"""

from __future__ import annotations

import os
import secrets
import threading
import time
from collections.abc import Callable, Collection, Iterable, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass, field
from datetime import datetime
from pathlib import Path
from typing import TypeVar

from collectors.node import collected_items, shared_paths, ssh, stream
from collectors.node.program import Window, for_paths, program
from collectors.node.receive import LOST, TELLS_SECRETS, NodeReceiver, harmless
from collectors.redaction.hold_until_masked import BlockStore
from collectors.redaction.mask_file import Redactor
from ha_report.files import bundle
from ha_report.files.bundle import NodeRecord

# Silence that no item explains: the longest limit, what killing it takes, and a slow line.
SILENCE_S = max(item.limit_s for rows in collected_items.PHASES.values() for item in rows) + 15
NO_ANSWER = "it does not answer"
SILENT = "it stopped responding"
AT_ONCE = 64  # nodes; a cluster of Pacemaker has no more
_Asked = TypeVar("_Asked")


@dataclass(frozen=True)
class Progress:
    """How far a node is."""

    node: str
    item: str  # the last item received; "" at the start
    received_bytes: int
    seconds: float
    done: NodeRecord | None = None


@dataclass
class Gathering:
    """One run of `collect`: its settings, and the open sessions."""

    window: Window
    access: ssh.Access
    redactor: Redactor | None
    tell: Callable[[Progress], None]
    here: str | None = None  # the node that is this machine, which needs no ssh
    limits: stream.Limits = stream.LIMITS
    stopped: bool = False
    sessions: dict[str, ssh.Session] = field(default_factory=dict)
    lock: threading.RLock = field(default_factory=threading.RLock)  # a signal may call `stop` inside `stop`
    # For the checksums of files.  It goes to the nodes on standard input, and is written nowhere.
    key: str = field(default_factory=lambda: secrets.token_hex(32), repr=False)

    def run(self, wanted: Mapping[str, Collection[str] | None], folder: Path) -> list[NodeRecord]:
        """Return a record for each node of `wanted`, in its order; the files are in `folder`/NODE.

        `wanted` maps a node to the items to collect, None for all.  After `stop`, the files that came before are kept, and
        the records say so.
        """
        with closing(BlockStore(folder)) as store:
            receivers = {node: self.new_receiver(node, folder / node, store) for node in wanted}
            self.on_all(self.collect_node, [(receivers[node], only) for node, only in wanted.items()])
            known = {node: paths for node, receiver in receivers.items() if (paths := _paths_of(receiver))}
            self.on_all(
                self.add_paths, [(receivers[node], paths) for node, paths in shared_paths.lacking(known).items()]
            )
            for node, only in wanted.items():
                receivers[node].write_files(only)
                self.close(receivers[node], only, settled=True)
        return [receiver.record for receiver in receivers.values()]

    def on_all(
        self, work: Callable[[NodeReceiver, _Asked], None], nodes: Iterable[tuple[NodeReceiver, _Asked]]
    ) -> None:
        """Work on all nodes at the same time, and wait for them."""
        with ThreadPoolExecutor(AT_ONCE) as pool:
            futures = [pool.submit(work, receiver, asked) for receiver, asked in nodes]
            try:
                for future in futures:
                    future.result()
            except BaseException:
                self.stop()
                raise

    def new_receiver(self, node: str, folder: Path, store: BlockStore) -> NodeReceiver:
        """Return the receiver for the files of `node`."""
        begin = time.monotonic()
        record = NodeRecord(node, over="local" if node == self.here else "ssh")
        tell = lambda item: self.tell(_progress(record, item, begin))  # noqa: E731 - it reports for this node
        return NodeReceiver(record, folder, self.redactor, store, tell)

    def stop(self) -> None:
        """End all sessions; their threads then end by themselves."""
        self.stopped = True
        with self.lock:
            for session in list(self.sessions.values()):
                session.stop()

    def collect_node(self, receiver: NodeReceiver, only: Collection[str] | None) -> None:
        """Collect from one node, and note the result in its record."""
        record = receiver.record
        begin = time.monotonic()
        self.tell(Progress(record.name, "", 0, 0.0))
        if not self.stopped:
            items = only if only is None or not self.redactor else {*only, TELLS_SECRETS}
            self.ask(receiver, program(self.window, items, self.key))
        else:
            record.problem = "stopped by Ctrl-C"
        record.seconds = round(time.monotonic() - begin, 3)
        self.close(receiver, only, settled=False)
        self.tell(Progress(record.name, "", record.received_bytes, record.seconds, record))

    def ask(self, receiver: NodeReceiver, text: str) -> None:
        """Run the program `text` on a node, and receive what it sends."""
        record = receiver.record
        session = ssh.start_here(self.access) if record.name == self.here else ssh.start(self.access, record.name)
        with self.lock:
            self.sessions[record.name] = session
            if self.stopped:
                session.stop()
        session.feed(text)
        self.finish(record, session, self.receive(receiver, session))

    def add_paths(self, receiver: NodeReceiver, paths: list[str]) -> None:
        """Add the status of paths that other nodes have named to the list of this one; the list says if that fails."""
        again = NodeReceiver(
            NodeRecord(receiver.record.name), receiver.folder, self.redactor, receiver.store, lambda _: None
        )
        if not self.stopped:
            self.ask(again, for_paths(self.window, paths, self.key))
        came = again.files.get(collected_items.PATHS)
        lines = came.plain.take() if came else iter([b"# the paths that other nodes name could not be looked at\n"])
        receiver.files[collected_items.PATHS].plain.fill(lines)
        receiver.record.received_bytes += again.record.received_bytes

    def close(self, receiver: NodeReceiver, only: Collection[str] | None, *, settled: bool) -> None:
        """Write the records of a node's items; sizes and hashes are known once the files are written (`settled`)."""
        record = receiver.record
        if record.state != bundle.UNREACHABLE:
            record.items = receiver.records(_expected(self.window, only), settled=settled)
            record.left_out = receiver.left_out()
        if record.state == bundle.COMPLETE and any(item.problem == LOST for item in record.items):
            record.state, record.problem = bundle.PARTIAL, "the connection closed before the transfer was complete"

    def receive(self, receiver: NodeReceiver, session: ssh.Session) -> str | None:
        """Receive the files of a node; return what went wrong, None if nothing did."""
        wire = stream.Wire(session.output, self.limits)
        try:
            greeting, begun = stream.greeting(wire, self.access.patience_s)
            receiver.record.state = bundle.PARTIAL
            receiver.record.clock_offset_s = round(greeting.clock_offset_s, 3)
            receiver.record.user_id = greeting.user_id
            silence_s = max(SILENCE_S, self.window.wait_s + 15)
            for arrival in stream.arrivals(stream.Frames(wire, greeting.compressor, begun, silence_s)):
                receiver.record.received_bytes = wire.received_bytes
                receiver.receive(arrival)
        except stream.Stalled:
            return NO_ANSWER if receiver.record.state == bundle.UNREACHABLE else SILENT
        except stream.TooMuch as error:
            return str(error)
        except stream.Garbled as error:
            if wire.ended and receiver.record.state == bundle.PARTIAL:
                return ""  # it came as far as the connection lasted
            return f"what it sent cannot be read ({error})" if str(error) else ""
        except OSError as error:
            return f"what it sent could not be written here: {error.strerror}"
        finally:
            receiver.record.received_bytes = wire.received_bytes
        return None

    def finish(self, record: NodeRecord, session: ssh.Session, problem: str | None) -> None:
        """Note in the record how the session ended."""
        status, errors = session.end(grace_s=0.0 if problem else 5.0)
        if self.stopped:
            problem = "stopped by Ctrl-C"
        elif problem == NO_ANSWER:
            by_hand = ssh.by_hand(self.access, record.name)
            problem = f"it did not answer within {self.access.patience_s} s; is it up? try: {by_hand}"
        elif problem is None and status == 0:
            record.state = bundle.COMPLETE
        elif record.state == bundle.PARTIAL and problem in (None, "", SILENT):
            problem = f"{problem or 'the connection was lost'} at {datetime.now().astimezone():%H:%M:%S}"
        elif not problem:
            problem = ssh.meaning(errors, status, record.name, None if record.name == self.here else self.access)
        record.problem = problem and harmless(problem)


def _paths_of(receiver: NodeReceiver) -> list[str]:
    """Return the paths that a node has looked at; none if it has trouble, and is not to be asked again."""
    file, status = receiver.files.get(collected_items.PATHS), receiver.status.get(collected_items.PATHS, ("",))[0]
    is_sound = receiver.record.state == bundle.COMPLETE and status == "0"
    return shared_paths.paths_in(file.plain.look()) if file and is_sound else []


def _progress(record: NodeRecord, item: str, begin: float) -> Progress:
    return Progress(record.name, item, record.received_bytes, time.monotonic() - begin)


def _expected(window: Window, only: Collection[str] | None) -> dict[str, str]:
    """Return what a node should send: name -> command."""
    names = {
        item.file: item.command
        for rows in collected_items.PHASES.values()
        for item in rows
        if not (window.quick and item.slow)
    }
    names["logs"] = "the logs of the node"
    names |= {f"{folder.name}/": folder.path for folder in collected_items.FOLDERS}
    return {name: command for name, command in names.items() if only is None or name in only}


def this_node() -> str:
    """Return the name that this machine has as a node: its uname."""
    return os.uname().nodename
