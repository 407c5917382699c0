"""What somebody changed just before a failure leads the headline and the steps, even if only syslog shows it."""

import pytest

from ha_report.diagnosis.engine import findings_of
from ha_report.knowledge.actions import Verb
from ha_report.results.step import Purpose, commands_in
from tests.diagnosis.advice.safe_commands import harms_of
from tests.diagnosis.causes.failed_restarts import MISSING, failed, restarted, sudo
from tests.support.cluster_data import data_of
from tests.support.excerpts import agent, controller, line, result, start, stop

GROUP = "node 1: red\nnode 2: blue\nprimitive vip IPaddr2 params ip=192.0.2.66\nprimitive web systemd:shop\ngroup g vip web\n"


def timed_out(second, operation="start", limit_ms=5000):
    return controller(second, "red", f"Result of {operation} operation for web on red: Timed Out after {limit_ms}ms")


@pytest.fixture
def finding_in(tmp_path):
    def finding(log, **files):
        for name, text in {"messages": log, **files}.items():
            (tmp_path / name).write_text(text)
        with data_of(tmp_path) as data:
            found = next(each for each in findings_of(data) if each.claim.failures)
        assert list(harms_of(found)) == []
        return found

    return finding


def settings(step):
    return {action.name: action.value for action in step.actions if action.verb is Verb.SET_PARAMETER}


@pytest.mark.parametrize(
    "command",
    [
        "pcs resource update web ip=192.0.3.60",
        "pcs resource update web ip=192.0.3.60 op monitor interval=5s meta priority=3",
        "crm resource param web set ip 192.0.3.60",
        "crm_resource -r web -p ip -v 192.0.3.60",
    ],
)
def test_a_mistyped_address_is_set_back_to_the_one_that_the_agent_logged(finding_in, command):
    added = agent(1, "INFO: Adding inet address 192.0.2.60/24 to device eth0", program="IPaddr2")
    finding = finding_in(added + restarted(command, said="Unable to find nic or netmask.", program="IPaddr2"))
    assert finding.headline == "web could not start on red after ann set ip=192.0.3.60"
    assert settings(finding.steps[0]) == {"ip": "192.0.2.60"}
    assert finding.steps[0].alternatives


def test_an_earlier_value_that_no_line_shows_is_looked_up(finding_in):
    step = finding_in(restarted("pcs resource update web color=tael")).steps[0]
    assert "/var/lib/pacemaker/cib/" in step.commands[0].text
    assert all(command.blanks for command in step.commands[1:])


def test_an_earlier_command_shows_the_earlier_value(finding_in):
    log = sudo(0, "pcs resource update web color=teal") + restarted("pcs resource update web color=tael")
    assert settings(finding_in(log).steps[0]) == {"color": "teal"}


@pytest.mark.parametrize(
    ("said", "undone", "told"),
    [("it sulks at tael", {"color"}, "ann set color=tael"), ("it sulks", {"color", "size"}, "color and size of web")],
)
def test_of_several_changes_the_named_one_is_undone(finding_in, said, undone, told):
    finding = finding_in(restarted("pcs resource update web color=tael size=8", said=said))
    assert {*settings(finding.steps[0])} == undone
    assert finding.headline.endswith(told)


@pytest.mark.parametrize(
    "log",
    [
        restarted("pcs resource update books color=tael"),
        restarted("pcs resource update web meta priority=3"),
        restarted("pcs resource update web op start timeout=5s"),
        restarted("pcs -f copy.xml resource update web color=tael"),
        sudo(0, "pcs resource update web color=tael") + restarted(said="it sulks at tael"),
        restarted("pcs resource update web color=tael") + start(110, node="blue"),
        restarted("pcs resource update web color=red", said="/usr/lib/ocf/resource.d/shop/tally: 8: Bad substitution"),
        start(2) + sudo(100, "pcs resource update web color=tael") + failed(102, "it sulks at tael", "stop"),
    ],
    ids=[
        "to another resource",
        "a meta attribute",
        "a timeout that did not run out",
        "to a copy of the CIB",
        "it has run with it",
        "it then runs elsewhere",
        "another cause is proved",
        "a stop has the old parameters",
    ],
)
def test_a_harmless_change_nearby_is_not_blamed(finding_in, log):
    finding = finding_in(log)
    assert "ann" not in finding.headline
    assert not any("Undo" in step.sentence for step in finding.steps)


def test_a_change_that_was_corrected_stays_the_cause_but_is_not_undone(finding_in):
    log = restarted("pcs resource update web color=tael") + sudo(200, "pcs resource update web color=teal") + start(202)
    finding = finding_in(log)
    assert finding.headline.endswith("after ann set color=tael")
    assert not any(map(settings, finding.steps))


def test_the_schedulers_restart_alone_shows_a_change(finding_in):
    plan = line(
        100, "red", "pacemaker-schedulerd", "notice: Actions: Restart web ( red ) due to resource definition change"
    )
    finding = finding_in(start(2) + plan + stop(101) + failed(102, "it sulks"))
    assert finding.headline.endswith("after its definition was changed")
    assert finding.steps[0].sentence.startswith("Undo the change: set the parameter of web back")


@pytest.mark.parametrize(("timeout", "is_blamed"), [("5s", True), ("120s", False)])
def test_a_timeout_is_blamed_only_if_it_is_short(finding_in, timeout, is_blamed):
    finding = finding_in(
        start(2) + sudo(50, f"pcs resource update web op start timeout={timeout}") + stop(60) + timed_out(190)
    )
    assert ("ann" in finding.headline) is is_blamed
    assert any(command.action.verb is Verb.EDIT_OPERATION for command in commands_in(finding.steps)) is is_blamed


def test_a_stop_that_the_agent_may_not_force_is_not_blamed_on_the_timeout(finding_in):
    log = sudo(0, "pcs resource update web force_unmount=false op stop timeout=5s") + start(2)
    log += agent(100, "ERROR: Couldn't unmount /srv; trying cleanup with TERM", program="Filesystem")
    log += agent(
        100, "INFO: No processes on /srv were signalled. force_unmount is set to 'false'", program="Filesystem"
    )
    finding = finding_in(log + timed_out(104, "stop"))
    assert finding.headline == "web could not stop on red after ann set force_unmount=false"
    assert {"force_unmount": "safe"} in map(settings, finding.steps)
    assert not any(command.action.verb is Verb.EDIT_OPERATION for command in commands_in(finding.steps))


def test_a_parameter_that_a_failed_stop_names_is_undone_as_a_precaution(finding_in):
    log = sudo(0, "pcs resource update web stop_mode=gentle") + start(2)
    [undo] = filter(settings, finding_in(log + failed(100, "giving up, as stop_mode is gentle", "stop")).steps)
    assert undo.purpose is Purpose.PREVENT
    assert "That restarts web" in undo.sentence


@pytest.mark.parametrize(
    ("said", "is_blamed"),
    [("OSError: [Errno 99] Cannot assign requested address", True), ("KeyError: 'GATEWAY'", False)],
)
def test_a_new_address_of_the_group_is_blamed_if_the_service_misses_the_old_one(finding_in, said, is_blamed):
    log = agent(0, "INFO: Adding inet address 192.0.2.60/24 to device eth0", "vip", program="IPaddr2")
    log += (
        start(1, "vip") + start(2) + sudo(100, "pcs resource update vip ip=192.0.2.66") + stop(101) + stop(101, "vip")
    )
    log += start(102, "vip") + line(103, "red", "shop", said) + result(104, "start", 1)
    finding = finding_in(log, **{"crm_configure.txt": GROUP})
    assert finding.headline.endswith("after ann set ip=192.0.2.66 for vip") is is_blamed
    assert ({"ip": "192.0.2.60"} in map(settings, finding.steps)) is is_blamed


@pytest.mark.parametrize("command", ["sed -i s,a,b, {}", "vim {}", "tee -a {}", "cp /tmp/new {}"])
def test_the_edit_of_a_services_own_file_is_undone_before_a_path_is_restored(finding_in, command):
    finding = finding_in(restarted(command.format("/etc/tally/main.ini"), said=MISSING))
    assert finding.headline == "web could not start on red after ann edited /etc/tally/main.ini"
    assert finding.steps[0].sentence == "Undo or correct the edit of /etc/tally/main.ini on red."
    assert finding.steps[0].alternatives[0].sentence.startswith("If the edit is right: Restore /srv/www/index")


def test_an_edited_file_is_compared_with_that_of_the_last_node(finding_in):
    log = start(2, node="blue") + sudo(50, "vim /etc/tally.conf") + stop(101, node="blue") + failed(102, "it sulks")
    assert "ssh blue cat /etc/tally.conf | diff - /etc/tally.conf" in [
        each.text for each in commands_in(finding_in(log).steps)
    ]


def test_the_log_of_a_silent_service_is_read_before_its_edit_is_undone(finding_in):
    log = start(2) + sudo(50, "vim /srv/shop.conf") + stop(60) + timed_out(120)
    finding = finding_in(log, **{"crm_configure.txt": GROUP})
    assert "after ann edited /srv/shop.conf" in finding.headline
    *_, undo, clean_up = (step for step in finding.steps if step.purpose is not Purpose.PREVENT)
    assert undo.sentence.startswith("Undo or correct the edit of /srv/shop.conf")
    assert clean_up.is_clean_up


@pytest.mark.parametrize(
    "log",
    [
        restarted("vim /etc/motd", said=MISSING),
        restarted("sed -n 3p /etc/tally/main.ini", said=MISSING),
        restarted("cp /etc/tally/main.ini /etc/tally/main.ini.bak", said=MISSING),
        sudo(0, "vim /etc/tally/main.ini") + restarted(said=MISSING),
        stop(1, node="blue") + sudo(50, "vim /etc/tally/main.ini", node="blue") + restarted(said=MISSING),
        restarted("vim /etc/tally/main.ini", said="cannot write /srv/a: No space left on device"),
    ],
    ids=["another file", "only read", "a backup", "it has run with it", "on another node", "a full disk"],
)
def test_a_harmless_edit_nearby_is_not_blamed(finding_in, log):
    assert "edited" not in finding_in(log).headline


def test_a_short_timeout_that_has_sufficed_is_not_blamed(finding_in):
    log = sudo(0, "pcs resource update web op start timeout=5s") + start(2) + stop(600) + timed_out(610)
    assert "ann" not in finding_in(log).headline


def test_an_edit_precedes_a_parameter_that_the_error_does_not_name(finding_in):
    finding = finding_in(restarted("vim /etc/tally/main.ini", "pcs resource update web color=red", said=MISSING))
    assert finding.headline.endswith("after ann edited /etc/tally/main.ini")
    assert {"color"} in [{*settings(choice)} for choice in finding.steps[0].alternatives]


def test_the_usual_causes_of_a_message_give_way_to_the_change_that_it_names(finding_in):
    said = "Couldn't mount device [/san/bd] as /srv"
    assert "mount refused" in finding_in(restarted(said=said, program="Filesystem")).cause
    log = restarted("pcs resource update web device=/san/bd", said=said, program="Filesystem")
    assert "mount refused" not in finding_in(log).cause


def test_a_value_that_was_left_out_as_private_is_not_set_again(finding_in):
    log = sudo(0, "pcs resource update web color=aB3xK9mQ2z") + restarted("pcs resource update web color=tael")
    assert settings(finding_in(log).steps[0]) == {"color": "VALUE"}
