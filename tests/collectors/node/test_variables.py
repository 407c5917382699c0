"""The scripts are joined into one program, so no function may change another's variables by accident."""

import re

import pytest

from collectors.node.program import HERE

pytestmark = pytest.mark.bulk

# A function with a subshell as its body needs no declarations.
FUNCTION = re.compile(r"(?m)^(?P<comment>(?:#.*\n)*)(?P<name>\w+)\(\) \{(?P<body> .*|\n(?s:.*?)\n)\}")
SETTERS = (
    r"(?<!-v)[\s;()]([a-z]\w*)=(?!\*\))",  # -v sets a variable of awk; x=*) is a pattern
    r"\bread(?: -r)? ([\w ]+)",
    r"\bfor (\w+)(?: in |;)",
    r"\(\((\w+) [-+*]?= ",
    r"\$\{(\w+):?=",
)
# Comments, literal text, patterns, the operands of dd, and `work=''`, which silences `leave_out` in a subshell.
IGNORED = re.compile(
    r"""\s#.*|\\.|\$\{\w+[#%][^{}]*\}|work=''|'[^']*'|(?<!\))"(?:[^"\\$]|\\.|\$(?!\(|\{\w+:?=))*"|\bdd [^|;\n]*"""
)


def leaks_in(script):
    """Yield each function with the variables that it sets, but neither declares nor names after "Sets" in its comment."""
    for function in FUNCTION.finditer(script):
        body = IGNORED.sub(" ", function["body"])
        assigned = {name for setter in SETTERS for names in re.findall(setter, body) for name in names.split()}
        declared = re.findall(r"(?m)^ *local (.*)", body) + re.findall(r"(?s)\b[Ss]ets\b(.*)", function["comment"])
        if leaked := assigned - {"_", *re.findall(r"\w+", " ".join(declared))}:
            yield function["name"], leaked


def test_functions_have_their_own_variables():
    scripts = "\n".join(path.read_text() for path in HERE.glob("*.sh"))
    assert len(FUNCTION.findall(scripts)) == scripts.count("() {") > 200
    assert dict(leaks_in(scripts)) == {}


@pytest.mark.parametrize("line", ["true && x=1", "read -r _ x", "for x; do :; done", ": $((x += 1))", ': "${x:=1}"'])
def test_a_leak_is_found(line):
    assert dict(leaks_in(f"f() {{\n    {line}\n}}")) == {"f": {"x"}}
    assert dict(leaks_in(f"f() {{\n    local x\n    {line}\n}}")) == {}
    assert dict(leaks_in(f"# Sets x.\nf() {{\n    {line}\n}}")) == {}
