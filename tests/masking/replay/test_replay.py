"""On the scheduler inputs in the archive of `share`, the real crm_simulate plans what it plans on the originals."""

import json
import re
import subprocess
from pathlib import Path

import pytest
from click.testing import CliRunner

from ha_report import demo
from tests.commands.sharing import everything_public, members, run, written
from tests.masking.replay import __main__ as command
from tests.masking.replay.cibs import cib, digests, primitive, result, running
from tests.masking.replay.cibs import history as history_of
from tests.masking.replay.judge import actions_on, difference, inputs_in, replays
from tests.support.sample import Turn, Turns

pytestmark = [pytest.mark.commands, pytest.mark.long]
SHARES = 20  # of the stored bundles, which take an hour together; a release check takes one
THEN = {"host": "db.acme-corp.com", "passwd": "Kx7pQ2z9", "note": "it's <ours>"}
LISTS = 'op-force-restart=" host " op-secure-params=" passwd "'


@pytest.fixture(autouse=True)
def _in_an_empty_directory(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)


def published(text):
    """Return an input as `share` publishes it, after checking that it replays alike."""
    assert actions_on(text.encode()) is not None
    assert run("share", written("in/pe-input-1", text), "--logs=none").exit_code == 0
    copy = members()["pe-input-1"]
    assert difference(text.encode(), copy) is None
    return copy.decode()


def tasks_on(text, resource):
    return {task for task, name, _, node in actions_on(text.encode()) if name == resource and node == "kyoto7"}


def test_the_inputs_of_a_sample_replay_alike_and_the_text_has_the_command():
    run("share", demo.path("morning"), "--logs=none")
    verdicts = list(replays(inputs_in(demo.path("morning")), Path("bug-report.tar.gz")))
    assert [verdict.difference for verdict in verdicts] == [None] * 10
    commands = re.search(r"    (tar xzf .*)\n    (crm_simulate .*)\n\n", Path("bug-report.txt").read_text())
    printed = subprocess.check_output(["sh", "-ec", "\n".join(commands.groups())], text=True)
    assert re.search(r"rsc1\s.*FAILED host1", printed)


@pytest.mark.parametrize(
    ("change", "lists", "tasks"),
    [
        ({}, "", set()),
        ({}, LISTS, set()),
        ({"passwd": "Qx7pQ2z9"}, "", {"stop", "start", "monitor"}),
        ({"host": "db2.acme-corp.com"}, LISTS, {"stop", "start", "monitor"}),
        ({"note": "theirs"}, LISTS, {"reload-agent", "monitor"}),
        ({"passwd": "Qx7pQ2z9"}, LISTS, {"monitor"}),
    ],
)
def test_a_digest_matches_the_published_values_if_it_matched_the_real_ones(tmp_path, change, lists, tasks):
    history = running(tmp_path, cib(primitive("app", **THEN)), "app", lists=lists)
    text = cib(primitive("app", **THEN | change), history=history)
    assert tasks_on(text, "app") == tasks
    published(text)
    public = everything_public()
    assert [digest for digest in re.findall(r'digest="(\w+)"', text) if digest in public] == []
    assert "already masked" not in public


def test_the_text_names_the_resources_whose_digests_an_earlier_masking_has_replaced(tmp_path):
    resources = primitive("app", **THEN) + primitive("web", host="www7.acme-corp.com")
    history = "".join(running(tmp_path, cib(resources), name) for name in ("app", "web"))
    run("redact", written("original/pe-input-1", cib(resources, history=history)), "masked")
    published(next(Path().glob("masked/**/pe-input-1"), Path("masked")).read_text())
    assert "it is unknown whether the parameters of app had changed" in " ".join(
        Path("bug-report.txt").read_text().split()
    )


@pytest.mark.parametrize("has_failed", [False, True])
def test_a_secret_in_a_meta_attribute_changes_no_decision_after_redact_and_then_share(tmp_path, has_failed):
    app = primitive("app", meta={"snmp_community": "Kx7pQ2z9"}, host="db.acme-corp.com")
    if has_failed:
        failure = result("app", rc=1, more=f'op-digest="{digests(tmp_path, cib(app), "app")["all"]}"')
        text = cib(app, history=history_of("app", failure), attributes={"fail-count-app#start_0": "INFINITY"})
    else:
        text = cib(app, history=running(tmp_path, cib(app), "app"))
    run("redact", written("original/pe-input-1", text), "masked")
    masked = next(Path().glob("masked/**/pe-input-1"), Path("masked")).read_text()
    assert "Kx7pQ2z9" not in masked
    assert difference(text.encode(), masked.encode()) is None
    published(masked)
    assert "already masked" not in everything_public()


def test_a_node_is_not_unfenced_again(tmp_path):
    device = primitive("disk", "stonith:fence_scsi", {"provides": "unfencing"}, pcmk_host_list="kyoto7 osaka7")
    digest = digests(tmp_path, cib(device), "disk")["all"]
    attributes = {"#node-unfenced": "1", "#digests-all": f"disk:fence_scsi:{digest},"}
    history = running(tmp_path, cib(device), "disk", agent="stonith:fence_scsi")
    text = cib(device, attributes=attributes, history=history, stonith_enabled="true")
    assert {node for task, _, _, node in actions_on(text.encode()) if task == "stonith"} == {"osaka7"}
    assert digest not in published(text)


def test_the_replicas_of_a_bundle_keep_their_addresses_in_a_row_and_are_not_restarted(tmp_path):
    bundle = (
        '<bundle id="shop"><podman image="registry.acme-corp.com/shop" replicas="2" options="--add-host=db7:192.0.2.9"/>'
        '<network ip-range-start="192.0.2.17" host-netmask="24"><port-mapping id="http" port="80"/></network>'
        '<storage><storage-mapping id="data" source-dir-root="/srv" target-dir="/data" options="rw"/></storage>'
        f"{primitive('app')}</bundle>\n"
    )
    parts = {
        "shop-podman-1": (60000, "", "ocf:heartbeat:podman"),
        "shop-ip-192.0.2.18": (60000, "", "ocf:heartbeat:IPaddr2"),
        "shop-1": (30000, "", "ocf:pacemaker:remote"),
    }
    history = "".join(running(tmp_path, cib(bundle), name, *details) for name, details in parts.items())
    history += '<lrm_resource id="shop-ip-192.0.2.17" class="ocf" type="IPaddr2"/>'
    text = cib(bundle, history=history)
    assert [tasks_on(text, name) for name in parts] == [set()] * 3
    assert "192.0.2." not in published(text)


@pytest.mark.parametrize(
    "nodes",
    [
        ("kyoto2", "kyoto10"),
        tuple(f"kyoto{number:02}" for number in range(1, 12)),
        ("Osaka", "kyoto7", "nara9", "nara10"),
        ("aichi7", "backup", "master", "osaka7"),
    ],
)
def test_equal_nodes_get_the_same_resources(nodes):
    published(cib("".join(primitive(f"app{number}") for number in range(len(nodes))), nodes))
    assert "order of" not in Path("bug-report.txt").read_text()


def rivals(first, second):
    """Return an input in which two resources that must be with a third exclude different nodes; the first by name runs."""
    constraints = "".join(
        f'<rsc_colocation id="with-{node}" rsc="{name}" with-rsc="db" score="INFINITY"/>'
        f'<rsc_location id="not-{node}" rsc="{name}" node="{node}" score="-INFINITY"/>'
        for name, node in ((first, "kyoto7"), (second, "osaka7"))
    )
    return cib(primitive("db", user="mreyes") + primitive(first) + primitive(second), constraints=constraints)


@pytest.mark.parametrize("names", [("mreyes", "shop"), ("kyoto7-web", "kyoto7a"), ("ip-192.0.2.10", "ip-192.0.2.11")])
def test_of_two_rivals_the_same_one_runs(names):
    copy = published(rivals(*names))
    prefixed = json.loads(Path("bug-report.map.json").read_text()).get("resources", {})
    assert all(f'<primitive id="{name}"' in copy for name in prefixed.values())
    assert names[0] not in copy


def test_the_judge_sees_a_stale_digest_and_another_node(tmp_path):
    text = cib(primitive("app"), history=running(tmp_path, cib(primitive("app")), "app"))
    assert "new: stop app kyoto7" in difference(text.encode(), re.sub(r'digest="\w', 'digest="x', text).encode())
    idle = cib(primitive("app"))
    assert "start app osaka7" in difference(idle.encode(), idle.replace("kyoto7", "tokyo7").encode())


@pytest.mark.parametrize(
    "share", [pytest.param(share, marks=Turns(None, Turn(share, SHARES)).mark) for share in range(SHARES)]
)
def test_the_inputs_of_the_stored_bundles_replay_alike(share):
    bundles = sorted(command.STORED.rglob("*.tar.*"))[share::SHARES]
    done = CliRunner().invoke(command.main, [str(bundle) for bundle in bundles], catch_exceptions=False)
    assert done.exit_code == 0, done.output
