"""A finding in the terminal: by its parts, and on one screen."""

import re
import subprocess

import pytest

from ha_report.cluster.model.core import Evidence
from ha_report.knowledge.actions import Place
from ha_report.results.command import Command
from ha_report.results.finding_wording import Aspect, Part
from ha_report.results.step import Step
from ha_report.views.build_report import build_report
from reports.terminal import brief_view, full_view
from reports.terminal.style import Terminal, display_width
from reports.text.language import language_of
from tests.reports.sample_data import NO_ROUTE, VERSION, nic_none
from tests.support.finding_numbers import with_numbers

WORDS = 'could not translate host name "db.example.org"'
SAID = Evidence("node02/syslog", 138, f"Nov 23 02:01:35 node02 postgres[7]: {'x' * 20} FATAL: {WORDS}")
PARTS = (
    Part(Aspect.CAUSE, "The name does not resolve."),
    Part(Aspect.SAID, f"PostgreSQL said: {WORDS}.", (SAID,), "PostgreSQL", WORDS),
    Part(Aspect.DIFFERS, "Only node01 has it in /etc/hosts.", (Evidence("node01/hosts", 5, "10.0.0.1 db"),)),
    Part(Aspect.CHANGED, "The package libc6 was updated."),
    Part(Aspect.RULED_OUT, "A slow start."),
    Part(Aspect.RULED_OUT, "A full disk."),
    Part(Aspect.OPEN, "A firewall."),
    Part(Aspect.IMPACT, "r_ip is down."),
)
FINDING = NO_ROUTE._replace(evidence=(*NO_ROUTE.evidence, SAID)).reworded(parts=PARTS)
LONG = "This sentence is one of many that explain the failure at length. " * 30


def report_of(**changes):
    return build_report(nic_none(), with_numbers([FINDING._replace(**changes)]), version=VERSION)


def shown(*, colour=False, **changes):
    return "\n".join(full_view.lines(report_of(**changes), colour=colour))


def brief(**changes):
    return "\n".join(brief_view.lines(report_of(**changes), Terminal()))


def rows(lines, width=80):
    return sum(max(-(-display_width(line) // width), 1) for line in lines)


def test_each_part_has_its_label_and_its_line():
    assert shown().split("\n\n")[2].splitlines() == [
        "Cause            The name does not resolve.",
        f"PostgreSQL said  “{WORDS}”",
        "                 node02/syslog:138",
        "What differs     Only node01 has it in /etc/hosts.  node01/hosts:5",
        "What changed     The package libc6 was updated.",
        "Ruled out        A slow start.",
        "                 A full disk.",
        "Still open       A firewall.",
        "Impact           r_ip is down.",
    ]


def test_the_proof_begins_with_the_deciding_line_and_keeps_all_others():
    places = re.findall(r"^  (\S+):(\d+)$", shown().partition("\nProof\n")[2], re.MULTILINE)
    assert places[0] == ("node02/syslog", "138")
    assert sorted(places) == sorted((line.file, str(line.line)) for line in FINDING.evidence)


def test_the_deciding_words_are_marked_across_the_end_of_a_line():
    marked = re.findall(r"\x1b\[7m(.*?)\x1b", shown(colour=True))
    assert len(marked) == 2
    assert " ".join(marked) == WORDS


def test_a_pasted_command_with_a_placeholder_does_nothing(tmp_path):
    command = Command("touch made && touch PATH", "system", effect="changes", blanks=("PATH",))
    text = shown(steps=(Step.run("Make it:", command.on("node02")),))
    [command] = re.findall(r"replace PATH first.*\n +\$ (.*)", text)
    assert command == "# touch made && touch <PATH>"
    subprocess.run(["sh", "-c", command], cwd=tmp_path, check=True)
    assert list(tmp_path.iterdir()) == []


def test_commands_for_two_shells_are_alternatives():
    step = Step.run("Start it:", Command("crm resource start r_ip", "crm"), Command("pcs resource enable r_ip", "pcs"))
    text = shown(steps=(step.by_default_on(Place.ANY_NODE),))
    assert re.search(r"\[with crm, .*\]\n +\$ crm .*\n +\[or with pcs\]\n +\$ pcs ", text)


@pytest.mark.parametrize("width", [40, 132])
def test_text_and_plot_have_the_width_of_the_terminal(width):
    lines = [line for line in full_view.lines(report_of(), colour=False, width=width) if "$ " not in line]
    assert max(map(len, lines)) <= width
    assert [len(line) for line in lines if line.startswith("  r_ip   ")] == [width - 2]


@pytest.mark.parametrize(("language", "width"), [("en", 80), ("ja", 80), ("en", 40)])
def test_the_brief_answer_fits_one_screen(report, language, width):
    lines = brief_view.lines(report, Terminal(say=language_of(language), width=width))
    assert 0 < rows(lines, width) <= brief_view.ROWS
    assert all("\x1b" not in line for line in lines)


def test_a_long_explanation_leaves_room_for_the_command_with_its_node_and_effect():
    parts = (Part(Aspect.CAUSE, LONG), *PARTS[1:])
    restart = Command("systemctl restart db", "systemd", effect="interrupts").on("node02")
    text = brief(wording=FINDING.wording._replace(parts=parts), steps=(Step.run("Restart it:", restart),))
    assert rows(text.splitlines()) <= brief_view.ROWS
    assert WORDS in text
    assert "[on node02, interrupts a service]\n     $ systemctl restart db\n" in text


def test_a_command_is_never_shown_without_the_warning_before_it():
    discard = Command("drbdadm invalidate r0", "system", effect="destroys")
    text = brief(steps=(Step(LONG), Step.run("Then:", discard)), checks=())
    assert "drbdadm" not in text
    assert text.endswith("For 3 more steps and the full report, use --all.")  # the third clears the failure


def test_the_brief_answer_marks_the_verification_and_names_another_error():
    other = NO_ROUTE._replace(resource="db").reworded(title="db could not start")
    check = Step.run("Ping it:", Command("ping vip", "system"))
    report = build_report(nic_none(), with_numbers([NO_ROUTE._replace(checks=(check,)), other]), version=VERSION)
    assert "\nVerify\n  3. Ping it  [reads only]\n     $ ping vip\nAlso found: db could not start\n" in "\n".join(
        brief_view.lines(report, Terminal())
    )


def test_a_full_screen_still_names_the_second_error_and_counts_the_rest():
    first = FINDING._replace(steps=tuple(Step(f"Check disk {number}.") for number in range(30)))
    others = [
        NO_ROUTE._replace(resource=name).reworded(title=f"{name} could not start") for name in ("db", "mail", "dns")
    ]
    lines = brief_view.lines(build_report(nic_none(), with_numbers([first, *others]), version=VERSION), Terminal())
    assert "Also found: db could not start (and 2 more)" in lines
    assert rows(lines) <= brief_view.ROWS
