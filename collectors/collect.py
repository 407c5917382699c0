"""Collects from all nodes at the same time: each node has its own thread, session and directory.

What a node sent is kept even if the node fails later; its record says what is missing and why.
"""

import os
import secrets
import threading
import time
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass, field
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from typing import NamedTuple

from collectors.node import collected_items, need_questions, shared_paths, ssh, stream
from collectors.node.conversation import Conversation
from collectors.node.program import CollectionScope, follow_up_program, program
from collectors.node.receive import NO_RESULT, SECRETS_SOURCE, NodeReceiver
from collectors.redaction.check.finished_files import FinalCheck, regular_files
from collectors.redaction.check.searches import SecretSearch
from collectors.redaction.hold_until_masked import BlockStore
from collectors.redaction.mask_file import Redactor
from collectors.redaction.originals import original_secrets
from ha_report.files import bundle_format
from ha_report.files.bundle_format import NodeRecord

MAX_PARALLEL_NODES = 64  # no Pacemaker cluster is larger
Wanted = Mapping[str, Collection[str] | None]


class NodeProgress(NamedTuple):
    """The progress of collecting from one node."""

    node: str
    item: str  # the last item received; "" at the start
    received_bytes: int
    seconds: float
    done: NodeRecord | None = None
    waits_for: str = ""  # set when nothing has arrived for a few seconds


class _FollowUp(NamedTuple):
    """What a node is asked once all nodes have answered."""

    paths: list[str]
    need_tests: list[str]
    logs: list[str]


@dataclass
class CollectionRun:
    """One run of `collect`: its settings, and the open sessions."""

    window: CollectionScope
    access: ssh.Access
    redactor: Redactor | None
    report_progress: Callable[[NodeProgress], None]
    here: str | None = None  # the node that is this machine, which needs no ssh
    limits: stream.StreamLimits = stream.LIMITS
    check: FinalCheck = field(default_factory=FinalCheck)
    earlier_files: Mapping[str, Mapping[str, bytes]] = field(default_factory=dict)  # that nodes have sent already
    stopped: bool = False
    status_received_at: datetime | None = None  # when the last status arrived; an open window ends then
    sessions: dict[str, ssh.Session] = field(default_factory=dict)
    lock: threading.RLock = field(default_factory=threading.RLock)  # a signal may call `stop` inside `stop`
    # For the checksums of files.  It goes to the nodes on standard input, and never into the bundle.
    key: str = field(default_factory=lambda: secrets.token_hex(32), repr=False)

    def run(self, wanted: Wanted, folder: Path, meanwhile: Callable[[], object] = lambda: None) -> list[NodeRecord]:
        """Return a record for each node of `wanted`, in its order; the files are in `folder`/NODE.

        `wanted` maps a node to the items to collect, None for all.  After `stop`, the files received so far are kept,
        and the records say so.  `meanwhile` is called while the nodes work.
        """
        with closing(BlockStore(folder)) as store:
            receivers = {node: self.new_receiver(node, folder / node, store) for node in wanted}
            self.fetch(receivers, wanted, meanwhile)
            return self.write(receivers, wanted, folder)

    def fetch(self, receivers: Mapping[str, NodeReceiver], wanted: Wanted, meanwhile: Callable[[], object]) -> None:
        """Ask each node for its items, and then about what the others have named."""
        self.run_in_parallel(self.collect_node, [(receivers[node], only) for node, only in wanted.items()], meanwhile)
        self.run_in_parallel(self.follow_up, list(_follow_ups(receivers)))
        for node in wanted:
            for name, content in self.earlier_files.get(node, {}).items():
                receivers[node].adopt(name, content, time.time())

    def fetch_more(self, receivers: Mapping[str, NodeReceiver], items: Collection[str]) -> None:
        """Ask for further items, or for other periods of the logs.  A node that has failed once is not waited for again."""
        self.run_in_parallel(self.collect_more, [(each, items) for each in receivers.values() if each.has_ended])

    def write(
        self, receivers: Mapping[str, NodeReceiver], wanted: Wanted, folder: Path, *, keep: bool = False
    ) -> list[NodeRecord]:
        """Write what has been fetched, and return the records; with `keep`, it can be written again."""
        for node, only in wanted.items():
            receivers[node].write_files(only, keep=keep)
        if self.redactor:
            self.check_files(folder, self.redactor)
        for node, only in wanted.items():
            self.update_record(receivers[node], only, written=True)
        return [receiver.record for receiver in receivers.values()]

    def check_files(self, folder: Path, redactor: Redactor) -> None:
        """Let the second reader check the configurations; a secret that it finds there is masked in all files.

        The bundle may be the only one that can be had, so it loses only what cannot be made safe.
        """
        files = regular_files(folder)
        for name, path in files.items():
            with self.check.emptying_on_error(name, path):
                self.check.check_configurations({name: path})
        if self.check.found_values:
            secrets = SecretSearch(original_secrets(redactor.known, self.check.found_values))
            for name, path in files.items():
                with self.check.emptying_on_error(name, path):
                    self.check.check_texts({name: path}, secrets)
            self.check.leave_out_secrets(files, secrets)

    def run_in_parallel[Request](
        self,
        work: Callable[[NodeReceiver, Request], None],
        nodes: Iterable[tuple[NodeReceiver, Request]],
        meanwhile: Callable[[], object] = lambda: None,
    ) -> None:
        """Work on all nodes at the same time, and wait for them."""
        with ThreadPoolExecutor(MAX_PARALLEL_NODES) as pool:
            futures = [pool.submit(work, receiver, request) for receiver, request in nodes]
            try:
                meanwhile()
                for future in futures:
                    future.result()
            except BaseException:
                self.stop()
                raise

    def new_receiver(self, node: str, folder: Path, store: BlockStore) -> NodeReceiver:
        """Return the receiver for the files of `node`."""
        record = NodeRecord(node, over="local" if node == self.here else "ssh")
        return NodeReceiver(record, folder, self.redactor, store)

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
        self.report_progress(NodeProgress(record.name, "", 0, 0.0))
        if not self.stopped:
            items = only if only is None or not self.redactor else {*only, SECRETS_SOURCE}
            self.run_program(receiver, program(self.window, items, self.key), begin)
        else:
            record.problem = "stopped by Ctrl-C"
        record.seconds = round(time.monotonic() - begin, 3)
        self.update_record(receiver, only, written=False)
        self.report_progress(NodeProgress(record.name, "", record.received_bytes, record.seconds, record))

    def collect_more(self, receiver: NodeReceiver, items: Collection[str]) -> None:
        """Add a further session with a node to its files and its record."""
        record = receiver.record
        begin, earlier_bytes = time.monotonic() - record.seconds, record.received_bytes
        receiver.logs_received &= bundle_format.LOGS not in items
        self.run_program(receiver, program(self.window, items, self.key), begin)
        if record.problem:
            record.state = bundle_format.PARTIAL
        record.seconds = round(time.monotonic() - begin, 3)
        record.received_bytes += earlier_bytes
        self.report_progress(NodeProgress(record.name, "", record.received_bytes, record.seconds, record))

    def run_program(self, receiver: NodeReceiver, text: str, begin: float, *, reports_items: bool = True) -> None:
        """Run the program `text` on a node, receive what it sends, and note in its record how that ended."""
        record = receiver.record

        def report_progress(item: str = "", waits_for: str = "") -> None:
            self.report_progress(
                NodeProgress(
                    record.name, item, conversation.received_bytes, time.monotonic() - begin, waits_for=waits_for
                )
            )

        def receive(member: stream.StreamMember) -> None:
            receiver.receive(member)
            if (member.kind, member.name) == ("status", "status"):
                self.status_received_at = datetime.now(UTC)
            if reports_items and member.kind not in ("err", "status", stream.SIZES, stream.CLOCK):
                report_progress(member.name)

        node = None if record.name == self.here else record.name
        note_session = partial(self.note_session, record.name)
        conversation = Conversation(
            self.access,
            node,
            receive,
            on_wait=lambda what: report_progress(waits_for=what),
            note_session=note_session,
            limits=self.limits,
        )
        problem = conversation.run(receiver.session_settings() + text)
        receiver.end()
        receiver.has_ended = conversation.has_ended
        record.problem = "stopped by Ctrl-C" if self.stopped and problem else problem
        record.received_bytes = conversation.received_bytes
        if conversation.greeting:
            record.state = bundle_format.PARTIAL if problem else bundle_format.COMPLETE
            record.clock_offset_s = round(conversation.greeting.clock_offset_s, 3)
            record.user_id = conversation.greeting.user_id

    def note_session(self, node: str, session: ssh.Session) -> None:
        """Remember the session with a node, for `stop`."""
        with self.lock:
            self.sessions[node] = session
            if self.stopped:
                session.stop()

    def follow_up(self, receiver: NodeReceiver, request: _FollowUp) -> None:
        """Ask a node about the paths and needs of all nodes; append the answers, or a failure note, to its files."""
        record = receiver.record
        follow_up_receiver = NodeReceiver(NodeRecord(record.name), receiver.folder, self.redactor, receiver.store)
        if not self.stopped:
            text = follow_up_program(self.window, request.paths, self.key, request.need_tests, request.logs)
            self.run_program(follow_up_receiver, text, time.monotonic() - record.seconds, reports_items=False)
        for name, questions, failure in (
            (collected_items.PATHS, request.paths, b"# the paths that other nodes name could not be looked at\n"),
            (collected_items.SERVICE_NEEDS, request.need_tests, b"# the needs could not be tested\n"),
            (collected_items.MORE_LOGS, request.logs, b"# the logs that other nodes name could not be read\n"),
        ):
            if questions:
                received = follow_up_receiver.files.get(name)
                blocks = received.plain.take() if received else iter([failure])
                receiver.files[name].plain.fill(blocks)
                receiver.take_over_gaps(follow_up_receiver, name)
        record.received_bytes += follow_up_receiver.record.received_bytes
        self.report_progress(NodeProgress(record.name, "", record.received_bytes, record.seconds, record))

    def update_record(self, receiver: NodeReceiver, only: Collection[str] | None, *, written: bool) -> None:
        """Create the records of a node's items; final sizes and hashes are known only once `written` is true."""
        record = receiver.record
        if record.state != bundle_format.UNREACHABLE:
            record.items = receiver.records(_expected_items(self.window, only), written=written)
            record.left_out = receiver.left_out()
        if record.state == bundle_format.COMPLETE and any(item.gap == NO_RESULT for item in record.items):
            record.state, record.problem = bundle_format.PARTIAL, "a part of its program ended early"
        if record.state == bundle_format.COMPLETE and written and record.gaps(essential=True):
            record.state = bundle_format.PARTIAL  # only now, as the node is still worth the second login


def _follow_ups(receivers: Mapping[str, NodeReceiver]) -> Iterator[tuple[NodeReceiver, _FollowUp]]:
    """Yield the nodes that need a second login, with their questions."""
    paths_by_node, needs = {}, {}
    for node, receiver in receivers.items():
        # Even a list that was cut short needs the other nodes to compare it with.
        file = receiver.files.get(collected_items.PATHS)
        if file and (paths := shared_paths.paths_in(file.plain.peek())):
            paths_by_node[node] = paths
        if recorded := need_questions.recorded_needs(_complete_file(receiver, collected_items.SERVICE_NEEDS)):
            needs[node] = recorded
    unexamined = shared_paths.unexamined_paths(paths_by_node)
    unsent_logs = _unsent_logs(receivers)
    for node, receiver in receivers.items():
        can_test = node in needs and receiver.record.user_id == 0
        need_tests = need_questions.calls_for(node, needs) if can_test else []
        paths = unexamined.get(node, []) if _is_complete(receiver, collected_items.PATHS) else []
        request = _FollowUp(paths, need_tests, unsent_logs.get(node, []))
        if any(request):
            yield receiver, request


def _unsent_logs(receivers: Mapping[str, NodeReceiver]) -> dict[str, list[str]]:
    """Return, for each node, the logs of failed services that only other nodes have sent."""
    sent = {
        node: shared_paths.logs_in(_complete_file(receiver, collected_items.MORE_LOGS))
        for node, receiver in receivers.items()
        if receiver.record.state == bundle_format.COMPLETE
        and collected_items.MORE_LOGS in receiver.files
        and receiver.status.get(collected_items.MORE_LOGS, ("",))[0] in ("0", "127")
    }
    unsent = {}
    for node, logs in shared_paths.unexamined_paths(sent).items():
        usual = shared_paths.logs_in(_complete_file(receivers[node], "service_logs.txt"))
        unsent[node] = [log for log in logs if log not in usual]
    return unsent


def _complete_file(receiver: NodeReceiver, name: str) -> Iterable[bytes]:
    """Return the blocks of a node's file; none if the node or the item failed, so that it is not asked again."""
    file = receiver.files.get(name)
    return file.plain.peek() if file and _is_complete(receiver, name) else ()


def _is_complete(receiver: NodeReceiver, name: str) -> bool:
    return receiver.record.state == bundle_format.COMPLETE and receiver.status.get(name, ("",))[0] == "0"


def _expected_items(window: CollectionScope, only: Collection[str] | None) -> dict[str, str]:
    """Return what a node should send: name -> command."""
    names = {name: item.command for name, item in collected_items.ITEMS.items() if not (window.quick and item.slow)}
    names[bundle_format.LOGS] = "the logs of the node"
    names |= {f"{folder.name}/": folder.path for folder in collected_items.FOLDERS}
    return {name: command for name, command in names.items() if only is None or name in only}


def this_node() -> str:
    """Return this machine's node name (uname -n)."""
    return os.uname().nodename
