"""Several bundles, made from the sample in which shop cannot start, as its directory belongs to root."""

import re
import shutil
import tarfile
from contextlib import contextmanager
from datetime import datetime, timedelta

import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from ha_report.files.bundle_format import COMPLETE, OK, ItemRecord, Manifest, NodeRecord, NotExamined
from ha_report.history.nodes.node_views import last_views
from ha_report.reading.read_sources import read_cluster_data
from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

CAUSE = "/var/lib/shop belongs to root:root"
OWNER = r"uid=0\(root\)(\tgid=0\(root\)\t\d+)\t1798432221"


def edit(bundle, files, pattern, replacement):
    count = 0
    for path in bundle.glob(files):
        text, replaced = re.subn(pattern, replacement, path.read_text())
        path.write_text(text)
        count += replaced
    assert count, pattern


def write_manifest(bundle, time, **fields):
    end = datetime.fromisoformat(f"2026-12-28T{time}+00:00")
    nodes = [NodeRecord(path.name, COMPLETE, items=[ItemRecord("cib.xml", OK)]) for path in bundle.glob("node*")]
    Manifest("1", None, end - timedelta(hours=1), end, end, nodes=nodes, **fields).save(bundle)


@pytest.fixture
def during(tmp_path):
    return shutil.copytree(ROOT / "ha_report/demo/outage", tmp_path / "during/bundle")


@pytest.fixture
def after(tmp_path, during):
    """Ten minutes later, the directory has its owner back."""
    bundle = shutil.copytree(during, tmp_path / "after/bundle")
    edit(bundle, "*/crm_mon.txt", "04:31:", "04:41:")
    edit(bundle, "*/time.txt", "04:31:", "04:41:")
    edit(bundle, "*/time.txt", "17984323", "17984329")
    edit(bundle, "node02/paths.txt", OWNER, r"uid=999(shop)\1\t1798432800")
    return bundle


@contextmanager
def reading(*sources, **options):
    with read_cluster_data([*map(str, sources)], None, lambda _: None, **options) as (data, _):
        yield data


def printed(*arguments):
    return " ".join(CliRunner().invoke(main, [*map(str, arguments)], catch_exceptions=False).stdout.split())


def logged(*sources):
    with reading(*sources) as data:
        return sorted((event.time_us, event.text) for event in data.event_rows if event.file.endswith(".log"))


def test_the_cause_is_that_of_its_time_and_the_steps_are_those_of_the_end(during, after):
    assert CAUSE not in printed("show", after)
    both = printed("show", after, during)
    assert CAUSE in both
    assert "This is from the bundle of 2026-12-28 04:31:48" in both
    assert "during/bundle/node02/paths.txt:3" in printed("show", "--all", after, during)
    assert both.count("Permission denied") == 1
    assert "$ chown" not in both
    assert re.search("To restore .* To get the spare back", both)[0] in printed("show", after)


def test_a_fault_that_is_still_there_keeps_its_repair(during, after):
    shutil.copy(during / "node02/paths.txt", after / "node02")
    both = printed("show", during, after)
    assert "$ chown" in both
    assert "during/" not in both


def test_bundles_in_one_directory_are_found_by_their_manifests(during, after, tmp_path):
    write_manifest(during, "04:31:48")
    write_manifest(after, "04:41:48")
    assert CAUSE in printed("list", tmp_path)


@pytest.mark.parametrize(
    ("earlier", "later"), [(slice(None), slice(None)), (slice(50, 200), slice(None)), (slice(200), slice(100, None))]
)
def test_overlapping_lines_count_once(during, after, earlier, later):
    whole = logged(during)
    for bundle, kept in ((during, earlier), (after, later)):
        for log in bundle.glob("*/journal.log"):
            log.write_text("".join(log.read_text().splitlines(keepends=True)[kept]))
    assert logged(during, after) == whole


def test_a_line_of_a_skipped_copy_is_cited_from_the_log_that_was_kept(during, after):
    log = during / "node02/journal.log"
    log.write_text("".join(log.read_text().splitlines(keepends=True)[20:]))
    assert "after/bundle/node02/journal.log:196" in printed("show", during, after)


@pytest.mark.long
def test_share_cuts_a_skipped_copy_like_any_other_log(during, after, tmp_path):
    for bundle in (during, after):
        edit(bundle, "node02/journal.log", r"\A", "2026-12-20T01:00:00.000000+0000 node02 app[7]: long ago\n")
    write_manifest(during, "04:31:48")
    write_manifest(after, "04:41:48")
    printed("share", during, after, "--incident", "1", "-o", tmp_path / "out")
    with tarfile.open(tmp_path / "out.tar.gz") as tar:
        logs = [tar.extractfile(member).read() for member in tar if member.name.endswith("journal.log")]
    assert len(logs) == 4
    assert not any(b"long ago" in log for log in logs)


def test_a_scheduler_input_counts_once_unless_its_name_was_reused(during, after):
    cib = (during / "node01/cib.xml").read_text()
    for bundle, number, time in ((during, 1, 260), (after, 1, 260), (during, 2, 270), (after, 2, 800)):
        dated = cib.replace("<cib ", f'<cib execution-date="1798432{time}" ')
        (bundle / f"node01/pe-input-{number}").write_text(dated)
    with reading(during, after) as data:
        names = [snapshot.input_name for snapshot in data.snapshots if snapshot.input_name]
    assert names == ["pe-input-1", "pe-input-2", "pe-input-2"]


def test_a_node_that_the_latest_bundle_lacks_has_no_present_view_or_files(during, after):
    shutil.rmtree(after / "node02")
    with reading(during, after) as data:
        assert not any(file.file.endswith("node02/paths.txt") for file in data.facts)
        assert [view.node for view in last_views(data)] == ["node01"]


def test_reports_of_single_nodes_are_one_bundle(during, after):
    with reading(during / "node02", after / "node01") as data:
        assert not data.series.earlier


def keep_only_cib(after):
    shutil.rmtree(after / "node01")
    for path in after.glob("node02/*"):
        if path.name != "cib.xml":
            path.unlink()


@pytest.mark.parametrize("time", ["04:32:08", "04:41:48"])
def test_a_repair_stays_if_the_service_is_still_down_and_the_node_was_not_examined_again(during, after, time):
    keep_only_cib(after)
    write_manifest(during, "04:31:48")
    write_manifest(after, time, not_examined=NotExamined(items=["logs"]))
    assert re.search(r"\$ chown .*shop:root /var/lib/shop .* --cleanup", printed("show", during, after))


def test_a_saved_cib_tells_the_present(during, after):
    keep_only_cib(after)
    edit(after, "*/cib.xml", r".*(shop_last_failure_0|fail-count-shop|last-failure-shop).*\n", "")
    stop = r'shop_stop_0" operation="stop"(.*on_node="node02") call-id="19"(.*)1798432261'
    edit(after, "*/cib.xml", stop, r'shop_start_0" operation="start"\1 call-id="30"\g<2>1798432850')
    write_manifest(after, "04:41:48", not_examined=NotExamined(items=["logs"]))
    both = printed("show", during, after)
    assert "as of 2026-12-28 04:41:48" in both
    assert both.startswith("Nothing is down")
    assert CAUSE in both
    assert "--cleanup" not in both
    assert "SELinux" not in both


@pytest.mark.parametrize(
    ("files", "pattern", "replacement", "is_same"),
    [
        ("*/cib.xml", ' epoch="8"', ' epoch="9"', True),
        ("*/cib.xml", ' epoch="8"', ' epoch="5"', False),
        ("*/cib.xml", "1798518", "1798400", False),
        ("*/corosync.conf", "192.168", "10.1", False),
        ("*/*", "halab", "other", False),
        ("*/*", "shop", "mail", False),
    ],
)
def test_equal_node_names_do_not_make_one_cluster(during, after, files, pattern, replacement, is_same):
    edit(after, "*/*", r"(Dec |12-)28", r"\g<1>29")
    edit(after, "*/cib.xml", '"1798432', '"1798518')
    edit(after, files, pattern, replacement)
    with reading(during, after) as data:
        assert any(event.file.startswith("during/") for event in data.event_rows) == is_same
        assert any("left out during/bundle" in caveat for caveat in data.caveats) != is_same


def test_a_cluster_can_be_chosen_by_its_name(during, after):
    edit(after, "*/*", "halab", "other")
    with reading(during, after, cluster="halab") as data:
        assert all(event.file.startswith("during/") for event in data.event_rows)
