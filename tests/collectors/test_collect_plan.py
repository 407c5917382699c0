"""What `collect` is going to ask of which node, and what --retry makes of two attempts.  Nothing is run here."""

from datetime import UTC, datetime

import click
import pytest
from click.testing import CliRunner

from collectors import retry_merge
from collectors.collect import this_node
from collectors.description import description
from collectors.node import collected_items
from collectors.node.program import CollectionScope, program
from collectors.node.ssh import Access
from ha_report.commands.collect import UNMASKED_WARNING, collect
from ha_report.commands.collect_job import fresh_job, retry_job
from ha_report.commands.collect_options import CollectOptions
from ha_report.errors import DestinationExists
from ha_report.files.bundle_format import ItemRecord, Manifest, NodeRecord
from tests.collectors.collecting import files_below

NOW = datetime(2020, 11, 23, tzinfo=UTC)
NO_SSH = "./no-ssh"
ASKED = {"ha_logs": [], "extra_logs": [], "quick": False, "log_limit": 200, "secrets": [], "sanitize": True}
CAME, LATE = ItemRecord("time.txt", "ok", 0, 10), ItemRecord("dmesg.txt", "timed-out")


@pytest.fixture(autouse=True)
def _in_an_empty_folder(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def run(*arguments):
    return CliRunner().invoke(collect, ["--ssh-command", NO_SSH, *arguments])


def options(*arguments):
    given = collect.make_context("collect", list(arguments)).params
    return CollectOptions(**{name: given[name] for name in CollectOptions._fields})


def job(*arguments):
    return fresh_job(options("-n", "web1", *arguments, "incident"), Access(NO_SSH))


def flow(text):
    """Return the steps of a node's program."""
    return [line.strip() for line in text.rpartition("phases() {\n")[2].partition("\n}\n")[0].splitlines()]


@pytest.mark.parametrize(
    ("arguments", "choice", "words"),
    [
        ((), "failed", "every account on the node may read"),
        (("--service-config", "all", "--no-redact"), "all", "secrets are NOT masked"),
        (("--service-config", "none"), "none", "of services: none\n"),
    ],
)
def test_the_choice_of_configurations_reaches_the_nodes_and_the_description(arguments, choice, words):
    planned = job(*arguments)
    assert f"\nservice_config={choice} " in program(planned.scope)
    assert words in description(planned.manifest)


def test_the_most_valuable_items_are_sent_first():
    steps = flow(program(CollectionScope(0, 0, 0)))
    assert steps[:3] == ["phase status", "journal", "logs"]
    assert steps[3:7] == ["phase cluster", "phase node", "phase needs", "phase files"]
    assert steps[-4].startswith("{ folder pengine ")
    assert steps[-3:] == ["older_journal", "older_logs", "phase extras"]


@pytest.mark.parametrize(
    ("only", "quick", "steps"),
    [
        ({"dmesg.txt"}, False, ["phase node"]),
        ({"logs"}, False, ["logs", "older_logs"]),
        ({"pacemaker.log"}, False, ["logs", "older_logs"]),
        ({"dmesg.txt", "backtraces.txt"}, False, ["phase node", "phase extras"]),
        ({"dmesg.txt", "backtraces.txt"}, True, ["phase node"]),
        ({"blackbox/"}, False, ["{ folder blackbox /var/lib/pacemaker/blackbox 20; send_folder_status; } | compress"]),
    ],
)
def test_a_program_runs_only_what_is_asked_for(only, quick, steps):
    assert flow(program(CollectionScope(0, 0, 0, quick=quick), only)) == ["patient=yes", *steps]


def test_the_journal_is_a_function_and_no_ordinary_item():
    text = program(CollectionScope(0, 0, 0), {"journal.log"})
    assert "\njournal_entries() {\n" in text
    assert "items_journal()" not in text


def test_the_list_of_items_has_the_logs_and_each_folder_once():
    names = [line.split()[0] for line in run("--list-items").stdout.splitlines() if line.strip()]
    assert names.count("logs") == 1
    assert [name for name in names if name in ("pengine/", "blackbox/", "trace_ra/")] == [
        f"{folder.name}/" for folder in collected_items.FOLDERS
    ]


def test_a_job_has_the_name_the_wait_and_the_zone_that_were_given():
    made = job("--cluster", "shop", "--wait", "20", "-f", "2020-11-23 09:00", "--timezone", "+09:00")
    assert (made.manifest.cluster, made.scope.wait_s, made.manifest.begin) == ("shop", 20, NOW)


def test_a_window_is_open_unless_it_ends_in_the_past():
    assert [job(*end).scope.is_open for end in ([], ["-t", "now"], ["-t", "10M"])] == [True, True, False]


def test_this_machine_is_read_without_ssh_if_it_is_named():
    assert (job().local_node, job("-n", this_node()).local_node) == (None, this_node())


def test_a_window_that_ends_when_it_begins_is_empty():
    with pytest.raises(click.UsageError, match="The window is empty"):
        job("-f", "2020-11-23 09:00", "-t", "2020-11-23 09:00")


def test_pseudonyms_need_masked_secrets():
    assert job("--anonymize").manifest.asked["sanitize"]
    assert not job("--no-redact").manifest.asked["sanitize"]
    with pytest.raises(click.UsageError, match="leave out --no-redact"):
        job("--anonymize", "--no-redact")


def test_an_existing_pseudonym_map_blocks_only_a_new_map(tmp_path):
    (tmp_path / "incident.map.json").touch()
    assert list(job().items_by_node) == ["web1"]
    with pytest.raises(DestinationExists, match=r"incident\.map\.json already exists"):
        job("--anonymize")


@pytest.mark.parametrize(("option", "warns"), [("--redact", False), ("--no-redact", True)])
def test_a_warning_comes_only_where_secrets_are_not_masked(tmp_path, option, warns):
    done = run("-n", "web1", option, "incident")
    assert (UNMASKED_WARNING in done.stderr) == warns
    assert f"{NO_SSH} could not be run" in done.stderr
    assert list(tmp_path.iterdir()) == []


def save_bundle(folder, *nodes):
    folder.mkdir()
    Manifest("1", None, NOW, NOW, NOW, ASKED, list(nodes)).save(folder)


def test_a_retry_asks_each_node_for_what_it_lacks(tmp_path):
    save_bundle(
        tmp_path / "incident",
        NodeRecord("web1", "complete", items=[CAME]),
        NodeRecord("web2", "partial", over="local", items=[LATE, CAME]),
        NodeRecord("web3", "unreachable"),
    )
    made = retry_job(options("--retry", "incident"))
    assert (made.items_by_node, made.local_node) == ({"web2": {"dmesg.txt"}, "web3": None}, "web2")


def test_a_retry_of_an_old_bundle_gives_up_the_output_of_pcs(tmp_path):
    items = [LATE, ItemRecord("pcs_config.txt", "ok", 0, 6), ItemRecord("pcs_status.txt", "timed-out")]
    save_bundle(tmp_path / "incident", NodeRecord("web2", "partial", items=items))
    made = retry_job(options("--retry", "incident"))
    assert made.items_by_node == {"web2": {"dmesg.txt"}}
    assert [item.name for item in made.manifest.nodes[0].items] == ["dmesg.txt", "pcs_config.txt"]


def test_a_dry_retry_shows_the_program_for_what_is_lacking_and_no_other(tmp_path):
    save_bundle(tmp_path / "incident", NodeRecord("web2", "partial", items=[LATE, CAME]))
    done = run("--retry", "incident", "--dry-run")
    assert done.exit_code == 0
    assert done.stdout.startswith("# web2: over ssh, only dmesg.txt\n#!/bin/sh\n")
    assert flow(done.stdout) == ["patient=yes", "phase node"]


def test_a_node_that_is_down_at_the_retry_keeps_what_it_sent_before(tmp_path):
    before = NodeRecord("web2", "partial", "the connection was lost", user_id=0, items=[LATE, CAME])
    [node] = retry_merge.merge_retry([before], [NodeRecord("web2", problem="it is down")], tmp_path / "came", tmp_path)
    assert node == NodeRecord("web2", "partial", "it is down", user_id=0, items=[LATE, CAME])


CUT_LOG = ItemRecord("messages", "ok", 0, 9, command="/var/log/messages", gap="it broke off")


@pytest.mark.parametrize(
    ("before", "now"),
    [
        (NodeRecord("web2", problem="it is down"), NodeRecord("web2", "partial", items=[CUT_LOG])),
        (NodeRecord("web2", "complete", items=[LATE]), NodeRecord("web2", "partial", items=[CUT_LOG])),
        (NodeRecord("web2", "partial", items=[CUT_LOG]), NodeRecord("web2", "complete")),
    ],
)
def test_a_node_with_a_gap_in_a_log_is_partial_after_a_retry(tmp_path, before, now):
    [node] = retry_merge.merge_retry([before], [now], tmp_path / "came", tmp_path)
    assert node.state == "partial"
    assert "web2: messages incomplete: it broke off" in Manifest("1", None, NOW, NOW, NOW, ASKED, [node]).missing()


def test_a_retry_adds_its_files_and_the_record_counts_those_that_stay(tmp_path):
    for name, text in {"bundle/web2/dmesg.txt": "the beginning", "came/web2/cib.xml": "<cib/>"}.items():
        (tmp_path / name).parent.mkdir(parents=True)
        (tmp_path / name).write_text(text)
    before = NodeRecord("web2", "partial", items=[LATE, ItemRecord("logs", "failed"), CAME])
    again = [ItemRecord("cib.xml", "ok", 0, 6), LATE, ItemRecord("verify.txt", "timed-out")]
    now = NodeRecord("web2", "complete", items=again)
    [node] = retry_merge.merge_retry([before], [now], tmp_path / "came", tmp_path / "bundle")
    assert node.state == "complete"
    assert {item.name: item.bytes for item in node.items} == {
        "cib.xml": 6,
        "dmesg.txt": 13,
        "time.txt": 10,
        "verify.txt": 0,
    }
    assert [item.name for item in node.items] == ["cib.xml", "dmesg.txt", "time.txt", "verify.txt"]
    assert files_below(tmp_path / "bundle") == ["web2/cib.xml", "web2/dmesg.txt"]
