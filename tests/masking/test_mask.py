"""What masking does to the data of an output, and what it leaves alone."""

from dataclasses import replace
from typing import NamedTuple

import pytest

from ha_report.cluster.cluster_data import FileFacts
from ha_report.cluster.model.configuration import Configuration, ConfiguredResource
from ha_report.cluster.model.core import Evidence, InputFile, Source
from ha_report.common.times import TimeWord
from ha_report.common.translation import Phrase
from ha_report.knowledge.actions import Action, Verb
from ha_report.masking.input_paths import short_names
from ha_report.masking.mask import Mask
from ha_report.placement.cib.values import CibValue
from ha_report.results.command import Command
from ha_report.results.finding import Finding
from ha_report.results.finding_wording import FindingWording
from ha_report.results.step import (
    Outcome,
    Step,
    Transition,
)
from ha_report.views.context_lines import LONGEST_NEIGHBOUR, context_line
from parsers.text import xml_tree
from tests.reports.sample_data import cluster_data, event

VALUE = "Kx7.pQ2z-long"


def mask_of(password=VALUE):
    device = ConfiguredResource("fence1", None, "primitive", {"passwd": password}, {}, (), (), Source("cib.xml", 1), {})
    return Mask(cluster_data(facts=[FileFacts("cib.xml", None, None, Configuration("cib", (device,)))]))


def test_a_secret_that_only_a_message_names_is_masked_in_an_output_without_that_message():
    mask = Mask(cluster_data([event(1, f"connecting with password={VALUE}")]))
    assert mask(Phrase("web says {words}", words=f"{VALUE} was refused")) == "web says ****** was refused"


def test_a_phrase_keeps_its_template_and_its_times():
    time = TimeWord(0)
    masked = mask_of()(Phrase("Its password: {words} at {time}", words=f"said {VALUE}", time=time))
    assert (masked.template, masked.words["words"]) == ("Its password: {words} at {time}", "said ******")
    assert masked.words["time"] is time


def test_a_command_gets_a_word_to_fill_in_and_keeps_its_effect():
    command = Command(f"curl 'http://mon:{VALUE}@web/' -u ha:abc", "system", effect="changes").on("node01")
    assert mask_of()(command) == replace(command, text="curl 'http://mon:SECRET@web/' -u ha:SECRET", blanks=("SECRET",))


def test_no_part_of_a_step_keeps_a_secret():
    action = Action(Verb.SET_PARAMETER, VALUE, VALUE, VALUE, VALUE)
    step = Step.run(f"Set {VALUE}:", Command(f"set {VALUE}", "system", action, warnings=(VALUE,)).on(VALUE))
    outcome = Outcome(VALUE, (Transition("start", VALUE, (VALUE,)),))
    assert VALUE not in repr(mask_of()(replace(step, subject=VALUE, outcome=outcome).or_else(step)))


def test_an_action_hides_a_value_that_only_its_command_shows_to_be_a_secret():
    command = Command("curl -u ha:abc web", "system", Action(Verb.CHANGE_MACHINE, name="login", value="ha:abc"))
    assert "abc" not in repr(mask_of()(command))


@pytest.mark.parametrize(
    "command",
    [
        Command("pcs stonith update fence1 password=PASSWORD", "pcs", blanks=("PASSWORD",)),
        Command("getent passwd hacluster", "system"),
        Command("fence_ipmilan -o status", "fence agent"),
    ],
)
def test_a_command_without_a_secret_stays_even_if_its_tool_is_a_password(command):
    assert mask_of("fence agent")(command) is command


@pytest.mark.parametrize(
    "text",
    [
        "Invalid password given",
        "Token has not been received in 2250 ms",
        "check_passwd_use_empty=1",
    ],
)
def test_text_that_only_mentions_secrets_stays(text):
    assert mask_of()(text) is text


def test_a_whole_line_of_a_file_is_read_as_a_setting():
    assert Mask()(Evidence("redis.conf", 1, "requirepass sesame")).text == "requirepass ******"


def test_a_key_is_masked_in_the_lines_that_follow_its_heading():
    texts = ["-----BEGIN PRIVATE KEY-----", "MIIEvQ" + "Zk2Lw9sB" * 7, "-----END PRIVATE KEY-----"]
    masked = Mask()([Evidence("log", number, text) for number, text in enumerate(texts, 5)])
    assert [line.text for line in masked] == [texts[0], "******", texts[2]]


def test_a_secret_that_a_long_text_cuts_off_is_masked():
    beginning = "the agent said " * 10
    assert mask_of()([f"{beginning}{VALUE[:7]}...", f"{beginning}Kx7.pZ"]) == [
        f"{beginning}******...",
        f"{beginning}Kx7.pZ",
    ]


def test_a_neighbouring_line_is_not_cut_inside_a_secret():
    line = Evidence("log", 1, "x " * (LONGEST_NEIGHBOUR // 2 - 12) + f"https://app:{VALUE}@db/ refused")
    assert "Kx7" not in Mask()(context_line(line, quoted=False)).line.text


def test_a_password_that_is_a_keyword_leaves_the_keyword():
    finding = Finding("rule", "error", "likely", wording=FindingWording("It said likely"))
    assert mask_of("likely")(finding) == finding.reworded(title="It said ******")


def test_shared_rows_stay_shared_and_clean_rows_are_not_copied():
    plain, secret = Evidence("log", 1, "nothing"), Evidence("log", 9, VALUE)
    first, (second, third), table = mask_of()((secret, [secret, plain], {(secret,): None}))
    assert first is second is next(iter(table))[0]
    assert (first.text, third is plain) == ("******", True)


def test_opaque_data_is_not_passed_on():
    class Row(NamedTuple):
        inside: object

    with pytest.raises(TypeError, match="Mask is no plain data"):
        Mask()(Row(Mask()))


@pytest.mark.parametrize(
    "names",
    [
        {"/home/ann/acme.tar.xz": "acme.tar.xz", "logs/ha-log": None},
        {"/srv/a/node01/ha-log": "node01/ha-log", "/srv/a/node02/ha-log": "node02/ha-log"},
        {"/srv/a/ha-log": "a/ha-log", "ha-log": None},
        {"../../home/ann/incident/": "incident"},
    ],
)
def test_a_source_is_named_by_its_shortest_distinct_path(names):
    assert short_names(names) == {path: name for path, name in names.items() if name}


def test_the_path_of_a_source_stays_where_it_means_the_file_on_a_node():
    path = "/var/log/messages"
    mask = Mask(replace(cluster_data(inputs=[InputFile(path)]), sources=[path]))
    command = Command(f"chmod 644 {path}", "system", Action(Verb.CHANGE_MACHINE, name=path))
    rows = (Evidence(path, 1, f"cannot open {path}"), command, f"{path} has no year", f"{path}.1")
    assert mask(rows) == (rows[0]._replace(file="messages"), rows[1], "messages has no year", rows[3])


def test_a_value_from_a_cib_is_masked_without_walking_its_document():
    [pair] = xml_tree.parse(b"<cib><nvpair/></cib>").root.iter("nvpair")
    assert mask_of()(Phrase("It is {value}", value=CibValue(VALUE, 1, pair))) == "It is ******"
