"""In the core, a condition of more than two parts has a name, and says which situation needs it."""

import ast

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.bulk

CORE = ("ha_report/incidents", "ha_report/answer", "ha_report/diagnosis/claims")
MAX_PARTS = 2


def count_parts(node):
    """Count the operands of nested `and`, `or` and `not`.  The `if`s of a comprehension count as one `and`."""
    if isinstance(node, ast.comprehension):
        return sum(map(count_parts, node.ifs))
    if isinstance(node, ast.BoolOp):
        return sum(map(count_parts, node.values))
    if isinstance(node, ast.UnaryOp) and isinstance(node.op, ast.Not):
        return count_parts(node.operand)
    return 1


def explained_values(tree, lines):
    """Yield what is assigned to a variable with a comment, and the only result of a function with a docstring."""
    for node in ast.walk(tree):
        if isinstance(node, ast.Assign) and isinstance(node.targets[0], ast.Name):
            after = lines[node.end_lineno - 1].encode()[node.end_col_offset :]
            if b"#" in after or lines[node.lineno - 2].lstrip().startswith("#"):
                yield node.value
        elif isinstance(node, ast.FunctionDef) and ast.get_docstring(node):
            returns = [each for each in ast.walk(node) if isinstance(each, ast.Return)]
            if len(returns) == 1:
                yield returns[0].value


def condition_in(value):
    """Return a value without a `bool()` around it."""
    is_conversion = isinstance(value, ast.Call) and ast.unparse(value.func) == "bool"
    return value.args[0] if is_conversion else value


def unexplained_conditions(source):
    """Yield the line of each long condition that lacks a name or an explanation."""
    tree = ast.parse(source)
    explained = set(map(condition_in, explained_values(tree, source.split("\n"))))

    def search(node, *, is_operand):
        is_long = count_parts(node) > MAX_PARTS and not is_operand
        if is_long and node not in explained:
            yield (node.ifs[0] if isinstance(node, ast.comprehension) else node).lineno
        for child in ast.iter_child_nodes(node):
            is_part = isinstance(node, ast.BoolOp | ast.UnaryOp) or child in getattr(node, "ifs", ())
            yield from search(child, is_operand=is_part)

    return search(tree, is_operand=False)


@pytest.mark.parametrize("folder", CORE)
def test_long_conditions_are_named_and_explained(folder):
    paths = sorted((ROOT / folder).rglob("*.py"))
    assert paths
    assert [f"{path.name}:{line}" for path in paths for line in unexplained_conditions(path.read_text())] == []


@pytest.mark.parametrize(
    "source",
    [
        "if a and b and c: pass",
        "if a and not (b or c): pass  # a comment is no name",
        "is_lost = a or b or c",
        "is_lost = a or b or c == '#'",
        "lost = [node for node in nodes if a if b or c]  # the list has a name, but not its condition",
        "def is_lost():\n    return a and b and c",
        "def node():\n    'A docstring on something else.'\n    return x if a and b and c else None",
        "def is_lost():\n    'A docstring on more.'\n    if x: return True\n    return a and b and c",
    ],
)
def test_an_unexplained_condition_is_found(source):
    assert len([*unexplained_conditions(source)]) == 1


@pytest.mark.parametrize(
    "source",
    [
        "if a and not b: pass",
        "# The node is gone.\nis_lost = a and (b or c)",
        "is_lost = not (a or b or c)  # the node is gone",
        "def is_lost():\n    'Say whether the node is gone.'\n    return bool(a and b and c)",
    ],
)
def test_a_short_or_explained_condition_passes(source):
    assert [*unexplained_conditions(source)] == []
