"""What `redact` writes of the files, links and archives in a bundle, and what it records.  All secrets are made up."""

import gzip
import hashlib
import io
import json
import tarfile
import zipfile
from datetime import UTC, datetime

import pytest
from click.testing import CliRunner

from collectors.redaction.source_files import files_of
from ha_report.commands.redact import redact
from ha_report.files.bundle_format import OK, ItemRecord, Manifest, NodeRecord
from tests.support.archives import member, tar_of

SECRET, MASKED = b"passwd=Kx7.pQ2z\n", b"passwd=******\n"


@pytest.fixture
def bundle(tmp_path):
    (tmp_path / "bundle").mkdir()
    return tmp_path / "bundle"


def fill(folder, files):
    for name, data in files.items():
        (folder / name).parent.mkdir(parents=True, exist_ok=True)
        (folder / name).write_bytes(data)


def cleaned(bundle, files):
    """Return the clean copy of a bundle with these files, and its record."""
    fill(bundle, files)
    out = bundle.with_name("clean")
    CliRunner().invoke(redact, [str(bundle), str(out)], catch_exceptions=False)
    return out, json.loads((out / "redaction.json").read_text())


def inside(archive, name):
    with tarfile.open(fileobj=io.BytesIO(archive)) as tar:
        return tar.extractfile(name).read()


def test_the_record_lists_what_was_masked_by_file_and_name(bundle):
    out, record = cleaned(bundle, {"notes": b"token=Zk2Lw9sB\n" + SECRET * 2, "node01/messages": b"tried Kx7.pQ2z\n"})
    assert [tuple(row.values()) for row in record["redacted"]] == [
        ("node01/messages", "passwd", 1),
        ("notes", "passwd", 2),
        ("notes", "token", 1),
    ]
    assert (out / "notes").read_bytes() == b"token=******\n" + MASKED * 2


def test_a_secret_that_is_too_short_to_be_known_elsewhere_is_masked_at_its_name(bundle):
    out, _ = cleaned(bundle, {"fence.txt": b"passwd=q7x\n"})
    assert (out / "fence.txt").read_bytes() == MASKED


def test_the_record_lists_what_was_left_out_by_file(bundle):
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w") as archive:
        archive.writestr("fence.txt", SECRET)
    _, record = cleaned(bundle, {"report.md": b"# Report\n", "node01/more.zip": packed.getvalue()})
    assert list(record["left_out"].items()) == [
        ("node01/more.zip", "an archive in an unsupported format"),
        ("report.md", "an earlier report: generate it again"),
    ]


def test_nothing_is_learned_from_a_link_that_leads_out(bundle):
    fill(bundle.parent, {"outside": SECRET})
    (bundle / "link").symlink_to("../outside")
    out, record = cleaned(bundle, {"messages": b"tried Kx7.pQ2z\n"})
    assert record["left_out"] == {"link": "a link that points outside the bundle"}
    assert (out / "messages").read_bytes() == b"tried Kx7.pQ2z\n"


def test_a_compressed_file_with_a_wrong_checksum_is_cleaned_up_to_the_damage(bundle):
    out, record = cleaned(bundle, {"messages.gz": gzip.compress(SECRET)[:-8] + bytes(8)})
    assert gzip.decompress((out / "messages.gz").read_bytes()) == MASKED
    assert record["left_out"]["messages.gz"].startswith("a part: it is damaged")


def test_archives_are_cleaned_two_deep_and_a_third_is_left_out(bundle):
    third = tar_of(member("fence.txt", SECRET))
    second = gzip.compress(tar_of(member("fence.txt", SECRET), member("third.tar", third)))
    out, record = cleaned(bundle, {"first.tar": tar_of(member("second.tgz", second))})
    assert inside(inside((out / "first.tar").read_bytes(), "second.tgz"), "fence.txt") == MASKED
    assert record["left_out"] == {"first.tar/second.tgz/third.tar": "an archive inside 2 others"}


def test_the_manifest_counts_what_was_masked_in_each_item_and_has_no_secret_itself(bundle):
    items = [
        ItemRecord("fence.txt", OK, redacted={"token": 1}),
        ItemRecord("logs/", OK),
        ItemRecord("fence", OK, problem="Kx7.pQ2z was refused"),
    ]
    time = datetime(2026, 11, 23, tzinfo=UTC)
    Manifest("0.2.0", "shop", time, time, time, nodes=[NodeRecord("node01", items=items)]).save(bundle)
    out, _ = cleaned(bundle, {"node01/fence.txt": SECRET, "node01/logs/messages": SECRET * 2})
    file, folder, command = json.loads((out / "manifest.json").read_text())["nodes"][0]["items"]
    assert [item["redacted"] for item in (file, folder, command)] == [{"token": 1, "passwd": 1}, {"passwd": 2}, {}]
    assert (file["bytes"], file["sha256"]) == (len(MASKED), hashlib.sha256(MASKED).hexdigest())
    assert command["problem"] == "****** was refused"


def test_files_come_in_the_order_of_their_names_however_they_were_made(bundle):
    names = [f"node{node}/log{log}" for node in (3, 1, 5, 2, 4) for log in (2, 4, 1, 3)]
    fill(bundle, dict.fromkeys(names, b""))
    assert [name for _, name in files_of(bundle)] == sorted(names)
