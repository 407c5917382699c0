"""What the bundle has of the files, errors and status lines that a node sent."""

import bz2
import io
import random
from contextlib import closing

import pytest

from collectors.collect import CollectionRun
from collectors.node.program import CollectionScope
from collectors.node.receive import NO_RESULT
from collectors.node.ssh import Access
from collectors.node.stream import StreamMember, escape_controls
from collectors.redaction.hold_until_masked import BlockStore
from collectors.redaction.mask_file import Redactor
from tests.collectors.collecting import files_below


@pytest.fixture
def receive(tmp_path):
    """Return a function that takes (kind, name, text) as from a session that ended well, and gives the node's record."""

    def take(*sent, only=(), node="node02", quick=False, written=True, problem=None, has_ended=False, user_id=0):
        collection = CollectionRun(
            CollectionScope(0, 0, 0, quick=quick), Access(), Redactor(), lambda _: None, here="node01"
        )
        with closing(BlockStore(tmp_path)) as store:
            receiver = collection.new_receiver(node, tmp_path / node, store)
            receiver.record.state, receiver.record.problem = "complete", problem
            receiver.has_ended, receiver.record.user_id = has_ended, user_id
            for kind, name, text in sent:
                data = text if isinstance(text, bytes) else text.encode()
                receiver.receive(StreamMember(kind, name, io.BytesIO(data).read, 1_795_399_295))
            receiver.end()
            if written:
                receiver.write_files(only)
            collection.update_record(receiver, only, written=written)
        return receiver.record

    return take


def status(*lines, phase="node"):
    return "status", phase, "".join(f"{line} 10.0 10.5\n" for line in lines)


def statuses(record):
    return [(item.name, item.status) for item in record.items]


@pytest.mark.parametrize(("node", "over"), [("node01", "local"), ("node02", "ssh")])
def test_the_record_shows_how_the_node_was_reached(receive, node, over):
    assert receive(node=node).over == over


@pytest.mark.parametrize(
    ("sent", "text", "word", "exit_status"),
    [
        ("0", "x", "ok", 0),
        ("0", "", "empty", 0),
        ("127", "", "missing", 127),
        ("127", "x", "ok", 127),
        ("1", "x", "failed", 1),
        ("timed-out", "x", "timed-out", None),
        ("truncated", "x", "truncated", None),
        ("skipped", "", "skipped", None),
    ],
)
def test_each_item_has_a_status(receive, sent, text, word, exit_status):
    [item] = receive(("out", "dmesg.txt", text), status(f"dmesg.txt {sent}")).items
    assert (item.status, item.exit_status, item.bytes, item.seconds) == (word, exit_status, len(text), 0.5)
    assert (item.command, item.problem) == ("dmesg", None)


def test_errors_of_an_item_and_of_the_node_are_kept_without_secrets(receive):
    record = receive(
        ("err", "dmesg.txt", "bad password=hunter22\n"), status("dmesg.txt 1"), problem="password=hunter22"
    )
    assert record.items[0].problem.startswith("bad password=")
    assert record.problem.startswith("password=")
    assert "hunter22" not in repr(record)


def test_control_characters_are_escaped_and_lines_and_tabs_stay():
    assert escape_controls("Größe\t1\n\x1b[2J\r") == "Größe\t1\n\\x1b[2J\\r"


@pytest.mark.parametrize(
    ("first", "second"), [("a", "a"), ("a", "a/b"), ("a/b", "a"), ("a/b", "a/b/c"), ("a/b/c", "a/b")]
)
def test_a_file_whose_name_is_taken_by_a_file_or_folder_is_ignored(receive, tmp_path, first, second):
    receive(("out", first, "first"), ("out", second, "second"))
    assert files_below(tmp_path / "node02") == [first]
    assert (tmp_path / "node02" / first).read_text() == "first"


@pytest.mark.parametrize("lines", [("0", "127"), ("127", "0")])
def test_a_directory_found_at_any_of_its_paths_counts_as_present(receive, lines):
    [item] = receive(("out", "pengine/pe-input-1", "x"), status(*(f"pengine/ {line}" for line in lines))).items
    assert (item.name, item.status, item.exit_status) == ("pengine/", "ok", 0)


def test_a_truncated_status_line_is_ignored(receive):
    assert receive(("status", "node", "dmesg.txt 0 10.0")).items == []


def test_the_hash_of_a_folder_does_not_depend_on_the_order_in_which_its_files_came(receive):
    files = [("out", "pengine/pe-input-1", "first"), ("out", "pengine/pe-input-2", "second")]
    forward = receive(*files, status("pengine/ 0"), node="node02")
    backward = receive(*reversed(files), status("pengine/ 0"), node="node03")
    assert forward.items == backward.items


def test_sizes_are_known_before_anything_is_written(receive, tmp_path):
    [item] = receive(("out", "dmesg.txt", "four"), status("dmesg.txt 0"), written=False).items
    assert (item.bytes, item.sha256) == (4, None)
    assert not (tmp_path / "node02").exists()


def test_a_node_that_sent_all_is_complete_and_its_items_are_in_order(receive):
    record = receive(status("fstab 0", "dmesg.txt 0"), only={"dmesg.txt", "fstab"}, has_ended=True)
    assert (record.state, record.problem) == ("complete", None)
    assert statuses(record) == [("dmesg.txt", "empty"), ("fstab", "empty")]


def test_a_node_with_missing_items_is_partial(receive):
    record = receive(status("fstab 0"), only={"dmesg.txt", "fstab"}, has_ended=True)
    assert (record.state, record.problem) == ("partial", "a part of its program ended early")
    assert [(item.name, item.gap) for item in record.items] == [("dmesg.txt", NO_RESULT), ("fstab", None)]


@pytest.mark.parametrize(("phase", "lacking"), [("logs", []), ("node", ["logs"])])
def test_the_logs_have_come_when_their_status_has(receive, phase, lacking):
    assert [item.name for item in receive(status(phase=phase), only={"logs"}).items_to_retry()] == lacking


@pytest.mark.parametrize(("quick", "lacking"), [(False, ["backtraces.txt", "dmesg.txt"]), (True, ["dmesg.txt"])])
def test_slow_items_are_not_missed_where_they_were_not_asked_for(receive, quick, lacking):
    assert [
        item.name for item in receive(only={"backtraces.txt", "dmesg.txt"}, quick=quick).items_to_retry()
    ] == lacking


@pytest.mark.parametrize(("only", "files"), [(None, ["cib.xml"]), ({"cib.xml"}, ["cib.xml"]), ({"dmesg.txt"}, [])])
def test_a_cib_collected_only_to_learn_its_secrets_is_not_written(receive, tmp_path, only, files):
    receive(("out", "cib.xml", "<cib/>"), status("cib.xml 0"), only=only)
    assert files_below(tmp_path / "node02") == files


def test_a_program_that_gave_up_waiting_has_timed_out_though_a_pipe_hid_its_status(receive):
    said = ("err", "unit_files.txt", "Failed to list unit files: Connection timed out\n")
    assert statuses(receive(said, status("unit_files.txt 0"))) == [("unit_files.txt", "timed-out")]


@pytest.mark.parametrize(
    ("kind", "pieces"),
    [
        ("old", ["ter22\nthird\n", "first\nsecond password=hun"]),
        ("rev", ["third\nsecond password=hun", "ter22\nfirst\n"]),
    ],
)
class TestALogInPieces:
    def test_it_is_put_in_order_before_it_is_masked(self, receive, tmp_path, kind, pieces):
        record = receive(*((kind, "a.log", piece) for piece in pieces), status("a.log 0"))
        assert (tmp_path / "node02/a.log").read_text() == "first\nsecond password=******\nthird\n"
        assert statuses(record) == [("a.log", "ok")]

    def test_its_newest_whole_lines_are_kept_if_no_more_comes(self, receive, tmp_path, kind, pieces):
        record = receive((kind, "a.log", pieces[0]))
        assert (tmp_path / "node02/a.log").read_text() == "third\n"
        assert [(item.name, item.is_cut_off) for item in record.items_to_retry()] == [("a.log", True)]


@pytest.mark.parametrize(
    ("name", "exit_status", "error"),
    [
        ("logs", 13, "Permission denied: /var/log/messages"),
        ("journal.log", 1, "No journal files were opened due to insufficient permissions."),
        ("pengine/", 13, ""),
    ],
)
@pytest.mark.parametrize("user_id", [0, 1000])
def test_what_may_not_be_read_needs_root_and_is_a_gap_for_root(receive, name, exit_status, error, user_id):
    record = receive(("err", name, error), status(f"{name} {exit_status}"), user_id=user_id)
    gaps = [*record.gaps(essential=True), *record.gaps(essential=False)]
    assert (record.denied_items(), gaps) == ((record.items, []) if user_id else ([], record.items))


NOISE = random.Random(0).randbytes(30_000).hex("\n", 20).encode() + b"\n"  # noqa: S311 - it hardly compresses


@pytest.mark.parametrize("parts", [[NOISE], [b"first\n", b"second\n"]], ids=["large", "two streams"])
def test_a_file_of_bzip2_arrives_whole(receive, tmp_path, parts):
    [item] = receive(("out", "a.log.bz2", b"".join(map(bz2.compress, parts))), status("a.log.bz2 0")).items
    assert bz2.decompress((tmp_path / "node02/a.log.bz2").read_bytes()) == b"".join(parts)
    assert item.problem is None


def test_a_log_that_cannot_be_unpacked_to_its_end_has_a_gap(receive):
    record = receive(("out", "a.log.bz2", bz2.compress(NOISE)[:-900]), status("a.log.bz2 0"))
    assert (record.state, record.items[0].gap[:13]) == ("partial", "it is damaged")
