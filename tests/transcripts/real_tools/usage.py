"""Draws command lines from the usage that pcs and crmsh print."""

import re
from contextlib import suppress
from pathlib import Path

from tests.transcripts.real_tools.scratch_cluster import NODES, run_each

_HELP_OF_CRM = Path("/usr/share/crmsh/crm.8.adoc")  # `crm help` prints from it, but takes seconds for each topic
# What can run on a file.  The others need a cluster, or start an agent.
_OF_PCS = {
    "resource": "create|delete|remove|enable|disable|move-with-constraint|ban|clear|update|meta|clone|manage|unmanage"
    "|defaults update|group add",
    "node": "attribute|(?:un)?maintenance|(?:un)?standby",
    "constraint": "location (?:<resource>|add|delete|remove)|delete|remove",
    "property": "set|unset",
}
_OF_CRM = {
    "resource": "ban clear demote maintenance manage meta move param promote start stop unmanage",
    "node": "attribute maintenance online ready standby status-attr",
    "maintenance": "on off",
    "configure": "delete property rsc_defaults",
}
# These have no usage of this kind.
_OTHER_FORMS = (
    "crm configure location <new id> <rsc> <crm score>: <node>",
    "crm configure location <new id> <rsc> rule <crm score>: <expression>",
    "crm_resource (--move|-M|--ban|-B|--clear|-U) (--resource|-r) <rsc> [(--node|-N) <node>] [--force] [--promoted]",
    "crm_resource (--move|--ban) -r <rsc> [-N <node>] --lifetime <lifetime>",
    "crm_resource -r <rsc> --meta (-p target-role -v (Stopped|Started)|-p is-managed -v (true|false)|-d target-role)",
    "crm_attribute --node <node> --name (standby|maintenance) (--update (on|off)|--delete) [--lifetime (reboot|forever)]",
    "crm_standby --node <node> (-v (on|off)|--delete) [--lifetime (reboot|forever)]",
)
_META = ("target-role=Stopped", "target-role=Started", "target-role=", "is-managed=false", "maintenance=true")
_SCORES = ("INFINITY", "-INFINITY", "-INFINITY", "50", "-50", "1000000", "-1000000")
# The values for a placeholder, by the first pattern that matches it and what precedes it.
_VALUES = {
    r"create <resource id>|<new id>|location add <id>|group add <group id>|<clone id>$": ("new",),
    r"resource-discovery=<option>": ("never", "always"),
    r"<agent>": ("ocf:pacemaker:Dummy",),
    r"standby .*<lifetime>": ("reboot", "forever"),
    r"<lifetime>": ("PT1H", "P1D"),
    r"<(?:rsc|resource|resource id.*)>": ("web", "db", "pg-clone"),
    r"<(?:destination )?node>": NODES,
    r"<(?:constraint )?id>": ("cli-ban-db-on-elm", "cli-prefer-db", "keep-off"),
    r"<crm score>": ("-inf", "-INFINITY", "-infinity", "inf", "-50", "-1000000"),
    r"<score>": _SCORES,
    r"<expression>": ("#uname eq ash",),
    r"<(?:meta|clone) options>": _META,
    r"<resource options>": ("fake=new", "fake="),
    r"<operation action>": ("monitor",),
    r"<operation options>": ("interval=7s",),
    r"<param>": ("fake",),
    r"(?:meta|defaults) .*<(?:attr|name|option)>": ("is-managed", "maintenance"),
    r"<(?:property|option)>": ("maintenance-mode",),
    r"<(?:attr|name)>": ("standby", "maintenance"),
    r"<value>": ("true", "false"),
}
_BARE_PLACEHOLDER = re.compile(r"\[((?:destination )?node|lifetime|resource id|(?:resource|clone) options)\]")
_SYMBOL = re.compile(r"<[^>]*>|\.\.\.|[][()|]|[^][()|<.]+|\.")


class NoValue(Exception):
    """A part of a usage that we cannot fill in, or that needs a cluster."""


def forms_in_usage(folder):
    """Return the forms of commands, such as "crm resource move <rsc> [<node>] [<lifetime>] [force]"."""
    return [*_forms_of_pcs(folder), *_forms_of_crm(folder), *_OTHER_FORMS]


def _forms_of_pcs(folder):
    helps = run_each([["pcs", level, "--help"] for level in _OF_PCS], folder)
    for (level, names), result in zip(_OF_PCS.items(), helps, strict=True):
        found = re.findall(rf"(?m)^    ((?:{names}) .*(?:\n {{10,}}\S.*)*)", result.output)
        assert found, result.output
        yield from (f"pcs {level} {' '.join(form.split())}" for form in found)


def _forms_of_crm(folder):
    manual = _HELP_OF_CRM.read_text()
    for level, names in _OF_CRM.items():
        for name in names.split():
            text = re.search(rf"(?s)\[\[cmdhelp_{level}_{name},(.*?)(?:Example|\[\[cmdhelp)", manual)[1]
            if "From Code" in text:
                text = run_each([["crm", level, name, "--help"]], folder)[0].output
            found = re.findall(rf"(?m)^(?:usage: )?({name}(?: [<[].*)?)$", text)
            assert found, text
            yield from (f"crm [-F|--force] {level} {form}" for form in found)


def drawn(form, random):
    """Return the words of one command of the `form`."""
    form = re.sub(r"\[<standard>:\S*<type>", "<agent>", form).replace("[rule ...]", "").replace(" ...", "...")
    form = re.sub(r"(<value>\]?)\.\.\.", r"\1", form).replace("=Promoted|Unpromoted", "=(Promoted|Unpromoted)")
    tree = _alternatives(iter(_SYMBOL.findall(_BARE_PLACEHOLDER.sub(r"[<\1>]", form))))
    return _text_of(tree, "", random).split()


def _alternatives(symbols):
    """Return the sequences up to a closing bracket.  A part is a text, or (bracket, alternatives)."""
    found = [[]]
    for symbol in symbols:
        if symbol in "])":
            break
        if symbol == "|":
            found.append([])
        elif symbol == "...":
            found[-1].append(("[", [[" ", found[-1][-1]]]))
        else:
            found[-1].append((symbol, _alternatives(symbols)) if symbol in "[(" else symbol)
    return found


def _text_of(alternatives, text, random):
    """Return `text`, continued by one of the `alternatives`."""
    for part in random.choice(alternatives):
        if isinstance(part, str):
            text += _value_of(part, text, random)
        elif part[0] == "(":
            text = _text_of(part[1], text, random)
        elif random.random() < 0.5:
            with suppress(NoValue):
                text = _text_of(part[1], text, random)
    return text


def _value_of(part, before, random):
    if part.startswith(("--wait", "--simulate", "--brief", "--no-strict")):
        raise NoValue(part)
    if not part.startswith("<"):
        return part
    for pattern, values in _VALUES.items():
        if re.search(f"(?:{pattern})$", before + part):
            return random.choice(values)
    raise NoValue(part)
