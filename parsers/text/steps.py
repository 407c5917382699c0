"""Splits a pasted session into its steps: each command, with its host and the lines that follow it.

    [root@node01 ~]# pcs node standby node01        after a prompt
    node01% crm_mon -1                              after a prompt of another form, if the table of commands knows it
    crm(live)resource# migrate web node02           in the crm shell
    sudo crm node online node01                     alone on its line, if the table of commands knows it
    Then `pcs cluster start` and a look:            quoted in a sentence that introduces an output

Prose below a command counts as its output.  That does no harm, since each reader takes only the lines that it knows.
"""

from collections.abc import Iterator, Sequence
from typing import NamedTuple

from ha_report.common.command_effects import TAKE_NODE_DOWN, Effect
from ha_report.common.safe_regex import lazy_compile
from ha_report.knowledge.typed_commands import Meaning, may_be_known_program, meaning_of
from ha_report.logs.lines.shell_prompt import MAX_PROMPT_LENGTH, name_in_caption, parse_any_prompt, user_in_prompt
from ha_report.logs.lines.tool_remarks import is_remark_of_sudo
from parsers.text.plain_text import without_terminal_codes
from parsers.text.shell_commands import PREFIXES, Pipeline, pipelines_in, text_of

_MAIL_QUOTE = lazy_compile(r"(?:>\s*)+")
_CRM_PROMPT = lazy_compile(r"crm\((?P<cib>[\w-]+)(?:/(?P<host>[\w.-]+))?\)(?P<level>[a-z ]*)#\s*(?P<command>.*)")
_OTHER_PROMPT = lazy_compile(
    r"\[?(?:(?P<user>[\w.-]{1,64})@)?(?P<host>[A-Za-z][\w.-]{0,254})(?:[ :][~/]\S{0,255})?\]? ?[#$%>] (?P<command>\S.*)"
)
_SIGNS_OF_PROMPT = frozenset("#$%>@")
_REMARK = lazy_compile(r"\w[\w.-]*: ")  # "Online: [ a b ]  # both" resembles the prompt "node01:~ # both"
_QUOTED = lazy_compile(r"`([^`]+)`")
_PASS_ON = ("cat", "tee", "less", "more")  # in a pipe, they show all that they get
_LINES_OF_ANSWER = 3  # warnings may precede an error
_REFUSAL = lazy_compile(
    r"(?:Error|ERROR)\b|[Uu]sage: |Failed to |Job for \S+ failed|Sorry, |sudo: .*(?:password|tty)|\S+ is not (?:in the sudoers|allowed to run sudo)"
    r"|.*(?:[Mm]ust be (?:root|superuser)|[Nn]eed to be root|Access denied)"
    r"|.*(?:not found$|Permission denied|not permitted|No such (?:process|device|file)|no process found|\[ *FAILED *\])"
)
_TYPO = lazy_compile(r"[Uu]sage: |.*(?:[Cc]ommand (?:'\S+' )?not found|No such command)")
_NO_CLUSTER = lazy_compile(
    r"is pacemaker running|[Cc]onnect(?:ion)? to (?:the )?(?:cluster|CIB)(?: failed|:)|cluster is not (?:currently running|available)"
)
_NO_ACCESS = lazy_compile(r"Permission denied|not permitted")  # the cluster may well be running
_LOGIN = lazy_compile(r"ssh(?: +-[tqnAT]+| +-[oip] ?\S+)* +[\w@.-]+|exit|logout")
# pcs has then made the change, and waited in vain for its result.
_UNMET_WAIT = lazy_compile(r"Error: (?:waiting timeout|[Rr]esource '\S+' is (?:not )?running on )")
_FENCED = lazy_compile(r"Node: \S+ fenced")  # pcs prints it once stonith_admin has succeeded


class Step(NamedTuple):
    """A command in a pasted session."""

    line: int  # 1 is the first
    command: str  # without sudo; in the crm shell, as it would be typed outside.  Empty for a bare prompt
    meaning: Meaning | None
    host: str | None = None  # that ran it, as the paste spells it
    user: str | None = None
    caption: str | None = None  # a name in the line above, as in "On node01:", which need not be a host's
    has_prompt: bool = True
    output: range = range(0)  # the numbers of the lines up to the next step
    took_effect: bool = True  # False if it was refused, or never committed
    was_refused: bool = False  # its output begins with an error
    is_mistyped: bool = False  # that error is a usage, or says that there is no such command
    no_cluster_line: int = 0  # that of the error, if it says that no cluster runs on the host
    may_be_comment: bool = False  # its prompt is only a "#"
    reports_fencing: bool = False  # its output says that a node has been fenced

    @property
    def effect(self) -> Effect | None:
        """What it does, or would have done; None if the table of commands does not know it."""
        return self.meaning.effect if self.meaning else None

    @property
    def is_login(self) -> bool:
        """Whether it opens a shell on another host, or closes one."""
        return _LOGIN.fullmatch(self.command) is not None

    @property
    def is_change(self) -> bool:
        """Whether it has changed the cluster or a node."""
        return self.took_effect and self.meaning is not None and self.meaning.effect.is_change


def steps_in(lines: Sequence[str]) -> list[Step]:
    """Return the steps of a text in order.  A line with several commands has a step for each."""
    texts = [_bare(line) for line in lines]
    typed = _typed_lines(texts)
    next_lines = [*(step.line for step in typed[1:]), len(texts) + 1]
    steps = []
    for step, next_line in zip(typed, next_lines, strict=False):
        output = range(step.output.start, next_line)
        answer = [texts[number - 1][:MAX_PROMPT_LENGTH] for number in output[:_LINES_OF_ANSWER]]
        if error := _refusal_in(iter(answer)):
            refused = step._replace(took_effect=False, was_refused=True, is_mistyped=bool(_TYPO.match(error)))
            if _NO_CLUSTER.search(error) and not any(map(_NO_ACCESS.search, answer)):
                refused = refused._replace(no_cluster_line=output[answer.index(error)])
            steps += _single_commands(refused._replace(output=output))
        else:
            steps += _single_commands(step._replace(output=output, reports_fencing=any(map(_FENCED.fullmatch, answer))))
    return steps


def _bare(line: str) -> str:
    text = without_terminal_codes(line).strip()
    return _MAIL_QUOTE.sub("", text, count=1) if text.startswith(">") else text


def _refusal_in(answer: Iterator[str]) -> str | None:
    """Return the error in the first paragraph of an output.  pcs prints an empty line before its usage."""
    for position, text in enumerate(answer):
        if not text and position == 0:
            following = next(answer, "")
            return following if following.startswith("Usage: ") else None
        if not text or _UNMET_WAIT.match(text):
            break
        is_remark = text.startswith("Warning: ") or is_remark_of_sudo(text)  # the command goes on
        if (_REFUSAL.match(text) and not is_remark) or _NO_CLUSTER.search(text):
            return text
    return None


def _typed_lines(texts: Sequence[str]) -> list[Step]:
    """Return a step for each line on which something was typed, with its continuation lines."""
    steps: list[Step] = []
    uncommitted: list[int] = []  # positions of the steps in the crm shell's level "configure"
    number, text_above = 0, ""
    while number < len(texts):
        text = texts[number]
        number += 1
        if not text or len(text) > MAX_PROMPT_LENGTH or text.startswith("```"):
            continue
        step = _in_crm_shell(text, number, steps[-1] if steps else None) or _in_shell(text, number, text_above)
        text_above = text
        if step is None:
            continue
        parts = [step.command]
        while parts[-1].endswith("\\") and number < len(texts):
            parts.append(texts[number])
            number += 1
        command = " ".join(part.removesuffix("\\").strip() for part in parts)
        # Only the start of the output is known yet; `steps_in` adds its end.
        steps.append(step._replace(command=command, output=range(number + 1, number + 1)))
        # In crm's level "configure", a step takes effect only with a later commit.
        is_commit = command == "crm configure commit"
        if is_commit:
            for position in uncommitted:
                steps[position] = steps[position]._replace(took_effect=True)
        if step.took_effect or is_commit:
            uncommitted.clear()
        else:
            uncommitted.append(len(steps) - 1)
    return steps


def _in_crm_shell(text: str, number: int, previous: Step | None) -> Step | None:
    """Read a line of the interactive crm shell, which runs where the step before it did."""
    prompt = _CRM_PROMPT.fullmatch(text) if text.startswith("crm(") else None
    if prompt is None:
        return None
    host, user = prompt["host"], None
    if previous and previous.command.partition(" ")[0] == "crm" and host in (None, previous.host):
        host, user = previous.host, previous.user
    command = " ".join(["crm", *prompt["level"].split(), prompt["command"]]).strip()
    if prompt["cib"] != "live":
        command = f"crm -c {prompt['cib']}{command.removeprefix('crm')}"
    return Step(number, command, None, host, user, took_effect=prompt["level"] != "configure")


def _in_shell(text: str, number: int, text_above: str) -> Step | None:
    return _after_prompt(text, number, text_above) or _without_prompt(text, number, text_above)


def _after_prompt(text: str, number: int, text_above: str) -> Step | None:
    if _SIGNS_OF_PROMPT.isdisjoint(text):
        return None
    prompt = None if _REMARK.match(text) else parse_any_prompt(text)
    if prompt:
        step = Step(number, prompt.command, None, prompt.host, user_in_prompt(text), name_in_caption(text_above))
        return step._replace(may_be_comment=text.startswith("#"))
    other = _OTHER_PROMPT.fullmatch(text)
    if other and any(map(_is_known, pipelines_in(other["command"]))):
        return Step(number, other["command"], None, other["host"], other["user"])
    return None


def _without_prompt(text: str, number: int, text_above: str) -> Step | None:
    """Read a known command that stands alone on its line, or is quoted in a sentence."""
    candidates = _QUOTED.findall(text) if "`" in text and text.endswith((":", "：", "`")) else [text]
    known = [each for each in candidates if _begins_with_known_command(each)]
    if not known:
        return None
    return Step(number, "; ".join(known), None, caption=name_in_caption(text_above), has_prompt=False)


def _begins_with_known_command(text: str) -> bool:
    words = text.replace(";", " ").replace("&", " ").split(maxsplit=1)
    if not words:
        return False
    is_wrapped = words[0].partition("=")[0] in PREFIXES
    if not (is_wrapped or may_be_known_program(words[0])):  # a quick test, as most lines are output
        return False
    return any(map(_is_known, pipelines_in(text)[:1]))


def _is_known(pipeline: Pipeline) -> bool:
    _, meaning = _command_of(pipeline)
    return meaning is not None and meaning.effect is not Effect.UNKNOWN


def _command_of(pipeline: Pipeline) -> tuple[str, Meaning | None]:
    """Return the text and meaning of the command in `pipeline` that changes something; else of all, with its filters."""
    first, *filters = pipeline.commands
    if first[0] not in ("echo", "printf"):  # what these do depends on where their output goes
        filters = [words for words in filters if words[0] not in _PASS_ON]
    for words in (first, *filters):
        meaning = meaning_of(*words)
        if meaning and meaning.effect.is_change:
            return text_of(words), meaning
    whole = [*first, *(word for words in filters for word in ("|", *words))]
    meaning = meaning_of(*whole)
    is_misread = bool(filters) and meaning is not None and meaning.effect is Effect.UNKNOWN
    return text_of(whole), None if is_misread else meaning


def _single_commands(step: Step) -> list[Step]:
    """Return a step for each command on the line of `step`.  The output counts as that of the last."""
    steps = []
    for pipeline in pipelines_in(step.command):
        command, meaning = _command_of(pipeline)
        host, user = pipeline.host or step.host, pipeline.user or step.user
        steps.append(step._replace(command=command, meaning=meaning, host=host, user=user))
    if not steps:
        return [step]
    last = steps[-1]
    earlier = [each._replace(output=range(0)) for each in steps[:-1]]
    # In "systemctl stop pacemaker; crm_mon -1", the error of crm_mon does not mean that the stop was refused.
    if step.no_cluster_line and last.effect is Effect.STATUS:
        earlier = [_as_accepted(each) if each.effect in TAKE_NODE_DOWN else each for each in earlier]
    return [*earlier, last]


def _as_accepted(step: Step) -> Step:
    return step._replace(took_effect=True, was_refused=False)
