"""A few pasted lines: the answer uses all that they show, and claims no more."""

import pytest

from tests.support.cluster_data import diagnosed


@pytest.fixture
def findings(tmp_path):
    def of(*lines, **other_files):
        for name, text in {"paste_txt": lines, **other_files}.items():
            (tmp_path / name.replace("_", ".")).write_text("\n".join(text) + "\n")
        return diagnosed(tmp_path)

    return of


def logged(clock, program, message, host="red"):
    return f"May  4 {clock} {host} {program}[70]: {message}"


def advice(finding):
    return " ".join(map(str, finding.remedy))


def test_the_statuses_of_two_nodes_in_one_paste_show_that_both_run_a_resource(findings):
    def status(node, peer):
        return (
            f"[root@{node} ~]# pcs status",
            "Stack: corosync",
            f"Current DC: {node} (version 2.0.5) - partition with quorum",
            f"Online: [ {node} ]",
            f"OFFLINE: [ {peer} ]",
            f" web\t(systemd:web):\tStarted {node}",
        )

    first = findings(*status("red", "blue"), *status("blue", "red"))[0]
    assert (first.rule, set(first.claim.nodes)) == ("split-brain", {"red", "blue"})
    assert any("both nodes run web" in part.sentence for part in first.wording.parts)


@pytest.mark.parametrize(
    ("captions", "victim"),
    [
        (("On red:", "On blue:"), "red"),
        (("== db1 ==", "== db2 =="), "db1"),
        (("On Monday:", "On Tuesday:"), "the node of paste.txt:2"),
        (("Test1:", "Test2:"), "the node of paste.txt:2"),
    ],
)  # fmt: skip
def test_captions_name_the_nodes_of_drbd_statuses(findings, captions, victim):
    status = " 0: cs:StandAlone ro:{}/Unknown ds:UpToDate/DUnknown C r-----"
    split = "May  4 10:00:00 red kernel: block drbd0: Split-Brain detected but unresolved, dropping connection!"
    first = findings(captions[0], status.format("Secondary"), captions[1], status.format("Primary"), split)[0]
    assert f"with {victim} as the victim" in advice(first)


def test_each_postgresql_log_gets_its_cause_and_a_cure_though_no_node_is_named(findings):
    fatal = "2026-05-04 10:00:00 EEST FATAL:  "
    found = findings(
        fatal + "highest timeline 2 of the primary is behind recovery timeline 3",
        other_log=[fatal + "requested timeline 7 is not a child of this server's history"],
    )
    assert {finding.symptom for finding in found} == {"postgresql-standby-ahead", "postgresql-other-timeline"}
    assert all(finding.node is None and "pg_basebackup" in advice(finding) for finding in found)


def test_a_line_that_a_finding_explains_is_not_quoted_as_unknown(findings):
    found = findings(
        "heartbeat[70]: 2026/05/04_10:00:00 info: Received shutdown notice from 'blue'.",
        "heartbeat[70]: 2026/05/04_10:00:20 WARN: node blue: is dead",
    )
    assert [finding.rule for finding in found] == ["node-shutdown"]


@pytest.mark.parametrize(("program", "speaker"), [("booth", "booth"), ("backup", "systemd")])
def test_the_reason_of_a_program_outranks_what_systemd_then_says_of_its_unit(findings, program, speaker):
    [finding] = findings(
        logged("10:00:00", program, "site list is missing, giving up [rc=1]"),
        logged("10:00:00", "systemd", "booth.service: PID file /run/booth/booth.pid not readable (yet?) after start"),
    )
    assert finding.title.startswith(f"{speaker} on red")


def test_heartbeat_without_its_configuration_is_told_to_get_one(findings):
    [finding] = findings(logged("10:00:00", "heartbeat", "Heartbeat not configured: /etc/ha.d/ha.cf not found."))
    assert "Create that file" in advice(finding)


@pytest.mark.parametrize(
    ("error", "symptom"),
    [
        ("ORA-65096: invalid common user or role name", "oracle-container-name"),
        ("ORA-16000: database open for read-only access", "oracle-monitor-account"),
    ],
)
def test_the_error_of_the_database_decides_why_the_monitor_has_no_account(findings, error, symptom):
    [finding] = findings(" >  stderr: ERROR: could not create PROBE oracle user", f" >  stderr: {error}")
    assert finding.symptom == symptom
    assert "stderr" not in finding.title
    assert "RESOURCE" in advice(finding)


@pytest.mark.parametrize("has_warning", [True, False])
@pytest.mark.parametrize(
    ("change", "is_new"),
    [
        ("10:00:00 2026 by hacluster via crmd", True),
        ("09:50:00 2026 by hacluster via crmd", False),
        ("10:00:00 2026 by root via cibadmin", False),
    ],
)
def test_a_cluster_of_a_few_seconds_is_waiting_for_its_election(findings, change, is_new, has_warning):
    first = findings(
        *(["WARNINGS:", "No stonith devices and stonith-enabled is not false", ""] if has_warning else []),
        "Stack: corosync",
        "Current DC: NONE",
        "Last updated: Mon May  4 10:00:12 2026",
        f"Last change: Mon May  4 {change} on red",
        "Node red: UNCLEAN (offline)",
        "Node blue: UNCLEAN (offline)",
    )[0]
    assert ("Wait a minute" in advice(first)) == is_new
    assert ("fence device" in first.title) == (is_new and has_warning)


def corosync_conf(*quorum):
    nodes = [f"node {{\nname: {name}\nnodeid: {number}\nring0_addr: 192.0.2.{number}\n}}" for number, name in ((1, "red"), (2, "blue"))]  # fmt: skip
    return [
        "totem {\nversion: 2\n}",
        "nodelist {",
        *nodes,
        "}",
        "quorum {\nprovider: corosync_votequorum",
        *quorum,
        "}",
    ]


def lone_member(number):
    votes = "Quorum information", "Quorate: No", "Expected votes: 2", "Total votes: 1", "Quorum: 2 Activity blocked"
    return *votes, "Membership information", "    Nodeid      Votes Name", f"{number} 1 192.0.2.{number} (local)"


@pytest.mark.parametrize(
    ("member", "quorum", "names_peer", "blames_settings"),
    [(2, [], True, True), (2, ["device {\nmodel: net\n}"], True, False), (7, [], False, False)],
)
def test_corosync_conf_names_the_missing_voter(findings, member, quorum, names_peer, blames_settings):
    title = findings(*lone_member(member), corosync_conf=corosync_conf(*quorum))[0].title
    assert "no quorum" in title
    assert ("without red" in title, "two_node" in title) == (names_peer, blames_settings)


@pytest.mark.parametrize("mark", [" (blocked)", ""])
def test_a_blocked_resource_may_still_run(findings, mark):
    first = findings("Online: [ red ]", f" web\t(systemd:web):\tFAILED red{mark}")[0]
    assert ("may still be running" in first.title, "on-fail=block" in first.cause) == (bool(mark), bool(mark))


@pytest.mark.parametrize("link_comes_up", [False, True])
def test_packets_without_a_link_are_a_fault_unless_it_comes_up(findings, link_comes_up):
    lines = [
        logged(f"10:00:{second}0", "corosync", "  [KNET  ] rx: Source host 2 not reachable yet") for second in range(3)
    ]
    lines += [logged("10:00:21", "corosync", "  [KNET  ] rx: host: 2 link: 0 is up")] * link_comes_up
    assert any(finding.symptom == "corosync-link-one-way" for finding in findings(*lines)) != link_comes_up


@pytest.mark.parametrize("is_recovered", [False, True])
def test_a_failure_that_is_repeated_for_a_shutdown_gets_no_time(findings, is_recovered):
    first = findings(
        logged("10:00:00", "pengine", "warning: Processing failed start of web on blue: unknown error"),
        logged("10:00:00", "pengine", "notice: Scheduling shutdown of node blue"),
        *[logged("10:00:00", "pengine", "notice:  * Recover    web     ( blue -> red )")] * is_recovered,
    )[0]
    assert (first.resource, first.time is not None) == ("web", is_recovered)
    assert any("blue asked to shut down" in part.sentence for part in first.wording.parts) != is_recovered


@pytest.mark.parametrize(
    ("mark", "clocks", "is_lost"),
    [
        ("-- Reboot --", ["10:00:09"], False),
        ("-- Reboot --", ["10:00:09", "10:02:00"], True),
        ("-- Reboot --", ["11:00:00"], True),
        ("", ["10:00:09"], True),
    ],
)
def test_the_first_lack_of_links_after_a_boot_is_no_loss(findings, mark, clocks, is_lost):
    no_links = (logged(clock, "corosync", "  [KNET  ] host: host: 2 has no active links") for clock in clocks)
    found = findings(mark, logged("10:00:00", "chronyd", "chronyd version 4.3 starting"), *no_links)
    assert any(finding.rule == "network-link-lost" for finding in found) == is_lost


@pytest.mark.parametrize("left_cleanly", [True, False])
def test_a_second_copy_on_a_node_that_had_shut_down_was_started_outside(findings, left_cleanly):
    found = findings(
        *[logged("10:00:00", "pacemakerd", "notice: Shutdown complete", "blue")] * left_cleanly,
        logged("10:00:00", "pacemaker-controld", "notice: Node blue state is now lost"),
        logged("10:05:00", "pacemaker-controld", "notice: Node blue state is now member"),
        logged("10:05:03", "pacemaker-controld", "notice: Transition 5 action 2 (web_monitor_0 on blue): expected 'not running' but got 'ok'"),
        logged("10:05:03", "pacemaker-schedulerd", "error: ocf resource web might be active on 2 nodes (attempting recovery)"),
    )  # fmt: skip
    assert [finding.node for finding in found if finding.rule == "started-outside"] == ["blue"] * left_cleanly
