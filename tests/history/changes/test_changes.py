"""The one list of changes."""

import gzip

import pytest

from ha_report.cluster.model.changes import ADDED, CHANGED, FILE, SETTING, Change
from ha_report.history.changes import limits
from ha_report.history.changes.all_changes import changes_of
from ha_report.incidents.story.build_story import fact_steps
from ha_report.incidents.story.changes import with_change_steps
from ha_report.views.build_report import build_report
from tests.history.changes.logged_changes import (
    PORT,
    WEB,
    based,
    boot,
    diff,
    inputs,
    package,
    path,
    saved,
    setting,
    sudo,
    with_group,
    with_system,
)
from tests.support.cluster_data import data_of
from tests.support.excerpts import line, seconds, start, stop

BAN = '<rsc_location id="ban" rsc="web" node="red" score="-INFINITY"/>'
PROPERTIES = "/cib/configuration/crm_config/cluster_property_set[@id='cib-bootstrap-options']"
RUNS = start(0)


def change_texts(data):
    return [change.what for change in changes_of(data)]


def test_a_diff_that_all_nodes_log_is_one_change_with_its_old_value_and_its_author(read):
    log = [setting(10.5 + lag, 6, 81, node=node) for lag, node in ((0, "red"), (0.1, "blue"))]
    [change] = changes_of(read(RUNS, *log, files=inputs(saved(1, 5, port=80), saved(10, 6, port=81))))
    assert change.sentence == "root set port=81 for web (it was port=80)"
    assert (change.node, change.command) == ("blue", "cibadmin")
    assert (seconds(change.time_us), change.since_us, change.sources) == (10.5, None, (("messages", 5),))


def test_a_push_that_restates_a_parameter_changes_nothing_whatever_its_id(read):
    pair = f"{WEB}/instance_attributes[@id='web-params']/nvpair[@id='web-port']"
    agent = f"+  {WEB}:  @id=web, @class=ocf, @provider=heartbeat, @type=nginx"
    log = [
        diff(second, epoch, agent, f"+  {pair}:  @id=web-port, @name=port, @value={port}")
        for second, epoch, port in ((10, 6, 80), (20, 7, 81))
    ]
    assert change_texts(read(RUNS, *log)) == ["Someone set port=81 for web (it was port=80)"]


def test_without_a_cib_only_a_created_parameter_counts_as_added(read):
    parameters = f"{WEB}/instance_attributes[@id='web-instance_attributes']"
    edits = [f"+  {parameters}/nvpair[@id='web-instance_attributes-{name}']:  @value=9" for name in ("port", "size")]
    created = f'++ {parameters}:  <nvpair id="web-instance_attributes-depth" name="depth" value="9"/>'
    effects = {change.name: change.effect for change in changes_of(read(RUNS, diff(10, 6, *edits, created)))}
    assert effects == {"params port": CHANGED, "params size": CHANGED, "params depth": ADDED}


def test_a_clock_that_is_ahead_repeats_no_change(read):
    log = [
        setting(second + lag, second, second, node=node)
        for lag, node in ((0, "red"), (5, "blue"))
        for second in (10, 11)
    ]
    assert [(change.before, change.after) for change in changes_of(read(RUNS, *log))] == [(None, "10"), ("10", "11")]


@pytest.mark.parametrize(
    ("edits", "expected"),
    [
        ([f"-- {PORT}"], ["Someone removed port=80 from web"]),
        ([f"-- {WEB}"], ["Someone deleted the resource web"]),
        (["-- /cib/configuration/constraints/rsc_location[@id='ban']"], ["Someone allowed web on red again (constraint ban)"]),
        (
            ["+  /cib/configuration/constraints/rsc_location[@id='ban']:  @score=50, @node=blue"],
            ["Someone changed the location constraint ban for web"],
        ),
        (
            [f"++ {WEB}:  <operations/>", '++     <op id="m" name="monitor" interval="9s" timeout="5s"/>', "++   </operations>"],
            ["Someone set the operation monitor interval=9s timeout=5s for web"],
        ),
        (
            [
                f"-- {WEB}",
                '++ /cib/configuration/resources:  <group id="g"/>',
                '++   <primitive id="web" class="ocf" provider="heartbeat" type="nginx">',
                '++     <instance_attributes id="new">',
                '++       <nvpair id="new-port" name="port" value="80"/>',
            ],
            ["Someone added the group g"],
        ),
        ([f'++ {PROPERTIES}:  <nvpair id="x" name="last-lrm-refresh" value="17"/>'], []),
        ([f'++ {PROPERTIES}:  <nvpair id="x" name="batch-limit" value="a &amp; b"/>'], ['Someone set batch-limit="a & b" for the cluster']),
        ([f'++ {PROPERTIES}:  <nvpair id="x" name="maintenance-mode" value="true"/>'], ["Someone put the cluster in maintenance mode"]),
        ([f"++ /cib/configuration/constraints:  {BAN.replace('ban', 'new')}"], ["Someone banned web from red (constraint new)"]),
    ],
)  # fmt: skip
def test_each_edit_is_described_in_words(read, edits, expected):
    assert (
        change_texts(read(RUNS, diff(10, 6, *edits), files=inputs(saved(1, 5, port=80, constraints=BAN)))) == expected
    )


@pytest.mark.parametrize(
    ("name", "before", "after", "expected"),
    [
        ("attributes standby", "off", "on", "oncall put x in standby"),
        ("attributes standby", "on", None, "oncall took x out of standby"),
        ("meta target-role", None, "Stopped", "oncall stopped x"),
        ("meta target-role", "Stopped", None, "oncall told the cluster to start x"),
        ("params standby", None, "on", "oncall set standby=on for x"),
    ],
)
def test_a_setting_that_represents_a_request_is_described_as_one(name, before, after, expected):
    assert Change(0, SETTING, CHANGED, "x", name, before, after, user="oncall").sentence == expected


def test_a_resource_that_moves_into_a_group_is_not_new_even_if_no_cib_has_it(read):
    moved = diff(
        10, 6, f"-- {WEB}", '++ /cib/configuration/resources:  <group id="g"/>', '++   <primitive id="web" type="x"/>'
    )
    assert change_texts(read(RUNS, moved)) == ["Someone added the group g"]


def test_elements_without_an_id_of_their_own_stay_with_their_resource(read):
    def monitored(second, name):
        path = WEB.replace("web", name)
        return diff(
            second, second, f"++ {path}:  <operations/>", f'++   <op id="{name}-m" name="monitor" interval="9s"/>'
        )

    longer = diff(12, 12, f"+  {WEB}/operations/op[@id='web-m']:  @interval=20s")
    assert change_texts(read(RUNS, monitored(10, "web"), monitored(11, "db"), longer))[2:] == [
        "Someone set the operation monitor interval=20s for web (it was interval=9s)"
    ]


def test_the_copy_that_a_joining_node_gets_is_no_change(read):
    copy = diff(10, 6, f"++ /cib/configuration/constraints:  {BAN}", origin="blue/crmd", operation="cib_replace")
    assert change_texts(read(RUNS, copy)) == []


def test_a_compressed_log_has_the_same_changes(tmp_path):
    filler = line(5, "red", "cron", "idle") * 400
    log = RUNS + filler + diff(10, 6, f"-- {PORT}") + filler + setting(20, 7, 82)
    (tmp_path / "messages.gz").write_bytes(gzip.compress(log.encode()))
    with data_of(tmp_path) as data:
        assert change_texts(data) == ["Someone removed port from web", "Someone set port=82 for web"]


def old_side(sign, epoch, pair):
    opened = [f'cib admin_epoch="0" epoch="{epoch}"', "configuration", "resources", 'primitive id="web"', 'instance_attributes id="web-params"']  # fmt: skip
    tags = [*(f"<{tag} >" for tag in opened), pair, *(f"</{tag.split()[0]}>" for tag in reversed(opened))]
    return [f"log_data_element: cib:diff: {sign} {tag}" for tag in tags]


OLD, NEW = '<nvpair value="80" id="web-instance_attributes-port" />', '<nvpair id="web-instance_attributes-port" name="port" value="81" />'  # fmt: skip


@pytest.mark.parametrize(
    "lines",
    [
        [*old_side("-", 5, OLD), *old_side("+", 6, NEW)],
        [
            "cib:diff: Diff: --- 0.5.3",
            "cib:diff: Diff: +++ 0.6.1 4c",
            f"cib:diff: --     {OLD}",
            f"cib:diff: ++     {NEW}",
        ],
    ],
    ids=["1.0", "1.1.10"],
)
def test_old_versions_log_the_old_value(read, lines):
    assert change_texts(read(RUNS, based(10, *lines))) == ["Someone set port=81 for web (it was port=80)"]


@pytest.mark.parametrize(("epoch", "since", "user"), [(6, None, "root"), (7, 5, None)])
def test_inputs_of_the_scheduler_show_time_and_author_only_of_the_next_epoch(read, epoch, since, user):
    files = inputs(saved(1, 5, port=80), saved(5, 5, port=80, written=1), saved(60, epoch, port=81, written=50))
    [change] = changes_of(read(RUNS, files=files))
    assert (change.before, change.after, seconds(change.time_us)) == ("80", "81", 50)
    assert (seconds(change.since_us), change.user) == (since, user)


def test_what_the_controller_writes_into_the_cib_is_no_change(read):
    later = saved(9, 6).replace("cibadmin", "crmd").replace("<nodes>", '<nodes><node id="3" uname="green"/>')
    assert change_texts(read(RUNS, files=inputs(saved(1, 5), later))) == []
    assert change_texts(read(RUNS, files=inputs(saved(1, 5), later.replace("crmd", "cibadmin")))) == [
        "root added the node green"
    ]


def test_a_secret_that_only_one_file_has_masked_has_not_changed(read):
    assert change_texts(read(RUNS, files=inputs(saved(1, 5, key="****"), saved(9, 6, key="hunter22")))) == []


@pytest.mark.parametrize(("epochs", "most_read"), [(1, 0), (2, 2), (450, 210)])
@pytest.mark.long
def test_a_cib_is_read_again_only_for_a_new_epoch_and_only_so_many(read, epochs, most_read):
    versions = [number * epochs // 450 for number in range(0, 450, 1 if epochs > 2 else 45)]
    data = read(RUNS, files=inputs(*(saved(second, epoch + 1, port=epoch) for second, epoch in enumerate(versions))))
    opened = []
    data.cibs = {
        name: lambda reader=reader, **parts: opened.append(1) or reader(**parts) for name, reader in data.cibs.items()
    }
    assert [change.after for change in changes_of(data)][-1:] == [str(epochs - 1)] * (epochs > 1)
    assert len(opened) <= most_read


def test_the_set_up_of_a_new_cluster_is_left_out(read):
    elected = diff(1, 2, f'++ {PROPERTIES}:  <nvpair id="v" name="dc-version" value="2.1.5"/>', origin="red/crmd")
    added = diff(2, 3, '++ /cib/configuration/resources:  <primitive id="web" class="lsb" type="web"/>')
    assert change_texts(read(elected, added, setting(3, 4, 80), start(5), setting(9, 5, 81))) == [
        "Someone set port=81 for web (it was port=80)"
    ]


NEEDS = '<rsc_ticket id="t" rsc="web" ticket="site-a"/>'


@pytest.mark.parametrize("is_logged", [True, False])
def test_a_ticket_is_revoked_once(read, is_logged):
    states = [f'<tickets><ticket_state id="site-a" granted="{granted}"/></tickets>' for granted in ("true", "false")]
    files = inputs(
        *(saved(second, 5, constraints=NEEDS, status=state) for second, state in zip((1, 10), states, strict=True))
    )
    log = based(
        10.4,
        "+  /cib/status/tickets/ticket_state[@id='site-a']:  @granted=false",
        "Completed cib_modify operation for section status: OK (rc=0, origin=blue/crm_ticket/4, version=0.5.2)",
    )
    [change] = changes_of(read(RUNS, log * is_logged, files=files))
    assert (change.what, change.resources) == ("The ticket site-a was revoked", ("web",))
    assert (change.node, seconds(change.since_us)) == (("blue", None) if is_logged else (None, 1))


@pytest.mark.parametrize(
    ("expression", "expected"),
    [
        ('operation="lt" end="2026-05-04T10:00:30Z"', [("ended", 30)]),
        ('operation="lt" end="2026-05-04 12:00:30 +02:00"', [("ended", 30)]),
        ('operation="in_range" start="2026-05-04 10:00:20" end="2027-01-01"', [("began", 20)]),
        ('operation="lt" end="2026-05-03"', []),
        ('operation="lt" end="2026-15-45"', []),
    ],
)
def test_a_date_of_a_rule_that_passes_is_a_change(read, expression, expected):
    rule = f'<rsc_location id="l" rsc="web"><rule id="r" score="9"><date_expression id="d" {expression}/></rule></rsc_location>'
    changes = changes_of(read(RUNS, stop(60), files=inputs(saved(1, 5, constraints=rule))))
    assert [(change.effect, seconds(change.time_us)) for change in changes] == expected


@pytest.mark.parametrize(
    ("command", "node", "users"),
    [
        ("crm resource param web set port 81", "blue", ["alice"]),
        ("crm resource param web set port 81", "red", ["alice", None]),
        ("crm resource cleanup db", "blue", ["alice", None]),
        ("crm status", "blue", [None]),
    ],
)
def test_a_command_and_the_diff_that_it_made_are_one_change(read, command, node, users):
    data = read(RUNS, start(1, "db", "blue"), sudo(5, command, node), setting(10, 6, 81))
    assert [change.user for change in changes_of(data)] == users


def test_a_package_has_the_command_that_removed_it(read):
    data = read(RUNS, sudo(5, "apt-get remove nginx"))
    with_system(data, package_changes=(package(9, "nginx"), package(300, "tzdata", "upgraded")))
    assert [change.sentence for change in changes_of(data)] == [
        "alice removed the package nginx on red",
        "The package tzdata was upgraded from 1.0 to 1.1 on red",
    ]


def test_only_files_that_people_changed_since_the_cluster_is_known_are_listed(read):
    paths = (
        path("/etc/a.conf", 9),
        path("/etc/old.conf", -99),
        path("/var/lib/db/data", 9),
        path("/srv", 5, 20, "directory"),
    )
    assert change_texts(with_system(read(RUNS), paths=paths)) == [
        "/etc/a.conf was modified",
        "/srv was replaced or moved, or its owner or mode was set (now root:root 0600)",
    ]


@pytest.mark.parametrize(
    ("commands", "expected"),
    [
        ({10: "touch /etc/a.conf"}, None),
        ({10: "vi /etc/a.conf"}, "vi /etc/a.conf"),
        ({10: "vi /etc/a.conf", 90.2: "touch /etc/a.conf"}, "touch /etc/a.conf"),
        ({89: "touch /etc/a.conf", 90: "chmod 600 /etc/a.conf"}, "touch /etc/a.conf"),
    ],
)
def test_a_file_was_changed_by_the_command_that_fits_its_time(read, commands, expected):
    data = read(RUNS, *(sudo(second, command) for second, command in commands.items()))
    with_system(data, paths=(path("/etc/a.conf", 90),))
    assert [change.command for change in changes_of(data) if change.subject == "/etc/a.conf"] == [expected]


def test_a_boot_names_a_new_kernel(read):
    data = read(RUNS, boot(10, "6.1.0-1"), boot(11, "6.1.0-1"), sudo(400, "reboot"), boot(500, "6.1.0-2"))
    assert [change.sentence for change in changes_of(data)] == [
        "red booted",
        "alice rebooted red into the kernel 6.1.0-2 (before: 6.1.0-1)",
    ]


def test_the_story_has_a_change_before_its_effect_and_an_upgrade_in_one_step(read):
    data = read(RUNS, setting(10.5, 6, 81), stop(10), start(100))
    with_system(data, package_changes=tuple(package(20 + number, f"p{number}", "upgraded") for number in range(9)))
    story = with_change_steps(data, fact_steps(data))
    assert [step.kind for step in story][:4] == ["started", "changed", "down", "changed"]
    assert story[3].sentence == "Someone changed the packages p0, p1, p2, p3, p4 and 4 more on red"


@pytest.mark.parametrize(
    ("limit", "most", "said"),
    [
        ("MAX_DIFFS", 3, ""),
        ("MAX_DIFFS", 2, "Of 3 CIB diffs in the logs, only the latest 2 were read"),
        ("MAX_COMPARED_CIBS", 2, "Of 3 saved versions of the configuration, only the latest 1 were compared"),
    ],
)
def test_a_report_says_when_it_leaves_older_changes_out(read, monkeypatch, limit, most, said):
    monkeypatch.setattr(limits, limit, most)
    log = [setting(10 * epoch, epoch, 80 + epoch) for epoch in (6, 7, 8)]
    data = read(RUNS, *log, files=inputs(*(saved(10 * epoch, epoch, port=80 + epoch) for epoch in (6, 7, 8))))
    notes = [note for note in build_report(data, [], version="0").notes if note.startswith("Of ")]
    assert [note[: len(said)] for note in notes] == ([said] if said else [])


@pytest.mark.parametrize(
    ("after", "sentence"),
    [
        ("interval=0 timeout=5s", "root cut erp's stop timeout from 120 s to 5 s"),
        ("interval=0 timeout=300", "root raised erp's stop timeout from 120 s to 300 s"),
        (
            "interval=9 timeout=5s",
            "root set the operation stop interval=9 timeout=5s for erp (it was interval=0 timeout=120s)",
        ),
    ],
)
def test_a_change_of_only_the_timeout_is_described_as_such(after, sentence):
    assert (
        Change(0, "setting", "changed", "erp", "op stop", "interval=0 timeout=120s", after, user="root").what
        == sentence
    )


@pytest.mark.parametrize(("command", "changed"), [("/bin/chmod 600", "mode"), ("/bin/chown root", "owner")])
def test_a_command_shows_what_was_done_to_a_file(command, changed):
    change = Change(0, FILE, CHANGED, "/etc/a", after="root:root 0600", user="ann", command=f"{command} /etc/a")
    assert change.what == f"ann changed the {changed} of /etc/a (now root:root 0600)"


GROUP = "/cib/configuration/resources/group[@id='shop']"
NEW_MEMBER = f'++ {GROUP}:  <primitive id="vip" class="ocf" provider="heartbeat" type="Dummy"/>'


@pytest.mark.parametrize(
    ("later", "place"),
    [
        ("", " before app (which now depends on it)"),
        (diff(20, 7, f"+~ {GROUP}/primitive[@id='vip'] moved to offset 1"), ""),
    ],
    ids=["as added", "moved since"],
)
def test_the_place_of_a_new_member_is_taken_from_the_next_cib_unless_it_has_moved(read, later, place):
    cibs = inputs(with_group(1, 5, "fs", "app"), with_group(30, 7 if later else 6, "fs", "vip", "app"))
    data = read(RUNS, diff(10, 6, NEW_MEMBER), later, files=cibs)
    [added] = [text for text in change_texts(data) if "added vip to" in text]
    assert added.endswith(f"added vip to shop{place}")


@pytest.mark.parametrize(
    ("before", "after", "sentence"),
    [
        ("fs vip app", "fs app", "Someone took vip out of shop"),
        ("fs app", "vip fs app", "Someone added vip to shop before fs and app (which now depend on it)"),
        ("fs app", "lv fs vip app", "Someone added lv and vip to shop before app"),
        ("fs app", "fs vip app mail", "Someone added vip and mail to shop"),
        ("fs app", "app fs", 'Someone set members="app fs" for shop (it was members="fs app")'),
    ],
)
def test_a_change_of_members_names_what_came_or_went(before, after, sentence):
    assert Change(0, SETTING, CHANGED, "shop", "members", before, after).what == sentence


@pytest.mark.parametrize(
    ("command", "user"), [("pcs resource delete vip", "alice"), ("pcs resource delete db", "root")]
)
def test_all_changes_of_one_edit_have_the_author_whose_command_names_one_of_them(read, command, user):
    deletion = diff(10, 6, f"-- {GROUP}/primitive[@id='vip']")
    cibs = inputs(with_group(1, 5, "vip", "app"), with_group(10, 6, "app"))
    data = read(RUNS, start(1, "db", "blue"), sudo(5, command, "blue"), deletion, files=cibs)
    edits = [change for change in changes_of(data) if seconds(change.time_us) == 10]
    assert {(change.subject, change.user) for change in edits} == {("vip", user), ("shop", user)}
