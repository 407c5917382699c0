"""How many of the error messages of agents a symptom or a rule explains, counted in the agents' sources.

python benchmarks/agent_messages.py ../resource-agents                     a table of all agents
python benchmarks/agent_messages.py ../PAF pgsqlms --show unexplained      the messages of one agent that nothing explains

It reads a checkout of resource-agents, fence-agents, drbd-utils, PAF or SAPHanaSR: exit reasons, and what is logged as an error.
Agents of rgmanager are left out: Pacemaker does not run them.
"""

import argparse
import re
import tempfile
from collections.abc import Iterator
from pathlib import Path

from ha_report.diagnosis.engine import findings_of, rules
from ha_report.diagnosis.symptom_match import symptom_in_messages
from ha_report.reading.read_sources import read_cluster_data

# A string in shell, Perl or Python; a command in it may hold quotes that do not end it.
STRING = r"""f?(?P<quote>["'])(?P<text>(?:\$\((?:[^()]|\([^()]*\))*\)|\\.|(?!(?P=quote)).)*)(?P=quote)"""
MESSAGE = re.compile(
    r"""(?:ocf_exit_reason|ocf_log[\s(]+['"]?(?:err|error|crit)\b['"]?|\blog(?:ging|ger)\.(?:error|critical)|\bfail_usage)"""
    rf"(?:\s+\"%s\")?[\s(,\\]*{STRING}",
    re.DOTALL,
)
# A variable, as in device, options["--plug"] or str(count).
NAME = r"[^\s\"'+](?:\[[\"'][^\"'\]]*[\"']\]|[^\"'+\n])*?"
# More of the same message, behind a variable or not: "No such device " + device + " here".
MORE = re.compile(rf"\s*[+.]\s*(?P<variable>{NAME}\s*[+.]\s*)?{STRING}", re.DOTALL)
# What a format's values are named: "No device %s" % device, "No device {}".format(device).
FORMATTED = re.compile(r"\s*(?:%\s*\(?|\.format\(|,)(?P<names>[^()\"'\n]+)")
VARIABLE_AT_END = re.compile(r"\s*(?:\+|\.\s)\s*(?P<name>[^\s\"'+][^\"'+\n]*)")
# What stands for a value: of the shell, of Perl and of Python's formats.
VALUE = re.compile(
    r"\$\((?:[^()]|\([^()]*\))*\)|`[^`]*`|\$\{[^}]*\}|\$+[\w!?*@#]+(?:->\S+|\[\w+\]|\{\w+\})?|%[-\d.]*[sdiru]|(?<!\$)\{[^{}\s]*\}"
)
# What a value looks like, by the name of its variable.
VALUES = (
    (r"\bSID\b", "HA1"),
    (r"InstanceName", "ASCS00"),
    (
        r"(?i)(?:^|[_${(])(?:rc|ret|res|status|pid|count|num|port|timeout|lag|secs|behind|level|version)\d?\b|\$\?|%[di]",
        "1",
    ),
    (r"(?i)dev|disk", "/dev/sdb1"),
    (r"(?i)dir|path|file|conf|log|lock|mount|SUB|home|sock|_exe\b|\bbin", "/srv/data/x"),
    (r"(?i)(?:^|[_${])ip(?:addr)?\b", "192.0.2.10"),
)
WORD = re.compile(r"[^\W\d_]{2,}")
COMMENT = re.compile(r"^\s*#.*$", re.MULTILINE)
AGENT = re.compile(r"<resource-agent\b(?:[^>]*?\bname=\\?[\"'](?P<name>[\w-]+)\\?[\"'])?|\bocf\.Agent\(")
SOURCED = re.compile(r"^\s*(?:\.|source)\s+\S*?/(?P<name>[\w.-]+)\"?\s*$", re.MULTILINE)
LIBRARY_OF_ALL = "ocf-shellfuncs"  # what it says is the same for every agent
# Rules that repeat what an agent says, whatever it is.
REPEATING = {"fencing-failed", "unexplained", "unexplained-errors", *(rule.id for rule in rules() if rule.general)}
LEFT_OUT = {".git", "rgmanager", "tests"}  # folders


def plausible(template: str) -> str:
    """Return a message as a log may have it: each variable has a value."""

    def value(variable: re.Match[str]) -> str:
        return next((like for name, like in VALUES if re.search(name, variable[0])), "value")

    text = re.sub(r"\\(?:n\b|\n\s*|(.))", r"\1", VALUE.sub(value, template))
    return " ".join(text.split())


def whole(source: str, found: re.Match[str]) -> str:
    """Return a message whose first string was found, with the strings that are added to it."""
    text, end = found["text"], found.end()
    while more := MORE.match(source, end):
        variable = f"${{{more['variable']}}}" if more["variable"] else ""
        text, end = f"{text}{variable}{more['text']}", more.end()
    if last := VARIABLE_AT_END.match(source, end):
        return f"{text}${{{last['name']}}}"
    if values := FORMATTED.match(source, end):
        for name in values["names"].split(","):
            text = re.sub(r"%s|\{\}", f"${{{name.strip()}}}", text, count=1)
    return text


def messages_in(source: str) -> Iterator[str]:
    """Yield each message once; one of fewer than two words, as "Reloading...", says nothing of a cause."""
    code = COMMENT.sub("", source)
    texts = (whole(code, found) for found in MESSAGE.finditer(code))
    yield from dict.fromkeys(plausible(text) for text in texts if len(WORD.findall(VALUE.sub("", text))) > 1)


def agent_name(path: Path, source: str) -> str | None:
    """Return the name of the agent in a file; None for a library."""
    stem = path.name.removesuffix(".in").removesuffix(".py").removesuffix(".py")
    if stem.startswith(("fence_", "fencing")):  # fencing.py is the library of all fence agents
        return stem
    found = AGENT.search(source)
    return None if found is None or stem in ("ocf", LIBRARY_OF_ALL) else found["name"] or stem


def agents_in(checkout: Path) -> dict[str, list[str]]:
    """Return the messages of each agent, with those of the libraries that it reads."""
    paths = [
        path
        for path in checkout.rglob("*")
        if path.is_file() and not LEFT_OUT.intersection(path.relative_to(checkout).parts)
    ]
    sources = {path: path.read_text(errors="replace") for path in paths}
    libraries = {path.name.removesuffix(".in"): source for path, source in sources.items()}
    libraries.pop(LIBRARY_OF_ALL, None)
    agents: dict[str, list[str]] = {}
    for path, source in sources.items():
        if (name := agent_name(path, source)) is not None:
            read = [libraries.get(found["name"], "") for found in SOURCED.finditer(source)]
            found = [message for text in (source, *read) for message in messages_in(text)]
            agents.setdefault(name, []).extend(found)
    return {name: list(dict.fromkeys(texts)) for name, texts in sorted(agents.items()) if texts}


def explanation(agent: str, message: str) -> str | None:
    """Return the symptom that explains a message, or the rule that does where a log has no more than its line."""
    known = f"stonith:{agent.replace('fencing', 'fence_any')}" if agent.startswith("fenc") else agent
    if (seen := symptom_in_messages(known, [message])) is not None:
        return seen.symptom.id
    with tempfile.TemporaryDirectory() as folder:
        (Path(folder) / "messages").write_text(f"Nov 23 02:01:35 node01 {agent}(r_x)[158]: ERROR: {message}\n")
        with read_cluster_data([folder], None, lambda _line: None) as (data, _problems):
            found = [finding.rule for finding in findings_of(data)]
    return next((rule for rule in found if rule not in REPEATING), None)


def main() -> None:
    """Print the table, and the messages that are asked for."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("checkout", type=Path, help="folder with the sources of agents")
    parser.add_argument("agents", nargs="*", help="names of agents; all without one")
    parser.add_argument("--show", choices=("unexplained", "all"), help="list the messages, each with its symptom")
    options = parser.parse_args()
    if not options.checkout.is_dir():
        parser.error(f"{options.checkout} is no folder")
    agents = agents_in(options.checkout)
    wanted = options.agents or agents
    if missing := [name for name in wanted if name not in agents]:
        parser.error(f"no messages of {', '.join(missing)} in {options.checkout}")
    total = known = 0
    print(f"{'agent':32}{'messages':>10}{'explained':>11}{'percent':>9}")
    for name in wanted:
        seen = {text: explanation(name, text) for text in agents[name]}
        explained = sum(known_as is not None for known_as in seen.values())
        total, known = total + len(seen), known + explained
        print(f"{name:32}{len(seen):10}{explained:11}{100 * explained / len(seen):8.0f}%")
        for text, known_as in seen.items():
            if options.show == "all" or (options.show and known_as is None):
                print(f"    {known_as or '-':30} {text}")
    print(f"{'all':32}{total:10}{known:11}{100 * known / max(total, 1):8.0f}%")


if __name__ == "__main__":
    main()
