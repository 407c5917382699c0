"""Rules for the structure of the code that the layers in .importlinter cannot express."""

import ast
import pkgutil
import re
from collections import Counter
from functools import cache

import pytest

from tests.project.product_modules import SOURCES, module_of
from tests.support.paths import ROOT


@cache
def imports_of(source):
    """Return the modules that a source imports, also lazily; names of a package count as its modules."""
    names = []
    for node in ast.walk(ast.parse(source)):
        if isinstance(node, ast.Import):
            names += (alias.name for alias in node.names)
        elif isinstance(node, ast.ImportFrom):
            names += (f"{node.module}.{alias.name}" for alias in node.names)
    return names


def test_each_part_of_the_main_package_has_a_layer():
    parts = {module.name for module in pkgutil.iter_modules([str(ROOT / "ha_report")])} - {"_version"}
    assert parts - set(re.findall(r"ha_report\.(\w+)", (ROOT / ".importlinter").read_text())) == set()


def cycles_in(imports):
    """Return the sets of modules that import each other, directly or not; `imports` has those of each module."""

    def reached_from(module):
        reached, waiting = set(), [module]
        while waiting:
            new = imports[waiting.pop()] - reached
            reached |= new
            waiting += new
        return reached

    reached = {module: reached_from(module) for module in imports}
    cycles = (frozenset(other for other in reached[module] if module in reached[other]) for module in imports)
    return set(filter(None, cycles))


def test_no_modules_import_each_other():
    """Lazy imports and those for annotations count, too."""
    names = {module_of(path): imports_of(path.read_text()) for path in SOURCES}
    modules = {
        module: {name if name in names else name.rpartition(".")[0] for name in imported}
        for module, imported in names.items()
    }
    assert cycles_in({module: (imported & names.keys()) - {module} for module, imported in modules.items()}) == set()


def folders_that_import_each_other(imports):
    """Return the pairs of neighbouring folders, at any depth; `imports` has pairs of dotted folders."""
    edges = set()
    for importer, imported in ((one.split("."), other.split(".")) for one, other in imports):
        forks = (depth for depth, (one, other) in enumerate(zip(importer, imported, strict=False), 1) if one != other)
        if depth := next(forks, None):
            edges.add((".".join(importer[:depth]), ".".join(imported[:depth])))
    return {edge for edge in edges if edge[::-1] in edges}


def test_no_two_folders_of_the_main_package_import_each_other():
    folders = {module_of(path): ".".join(path.parent.relative_to(ROOT).parts) for path in SOURCES}
    imports = {
        (folders[module_of(path)], folders.get(name) or folders.get(name.rpartition(".")[0], ""))
        for path in SOURCES
        for name in imports_of(path.read_text())
    }
    own = [pair for pair in imports if all(folder.startswith("ha_report.") for folder in pair)]
    assert len(own) > 100
    assert folders_that_import_each_other(own) == set()


def test_folders_that_import_each_other_are_found():
    imports = [("p.a.x", "p.b"), ("p.b.y", "p.a"), ("p.a", "p.c"), ("p.c", "p.c.z"), ("p.c.z", "p.c")]
    assert folders_that_import_each_other(imports) == {("p.a", "p.b"), ("p.b", "p.a")}


def test_a_cycle_is_found():
    assert cycles_in({"a": {"b"}, "b": {"c", "d"}, "c": {"a"}, "d": set(), "e": {"a"}}) == {frozenset("abc")}


TIME_FORMATS = {"format_time", "format_date_time", "TimeWord", "strftime", "isoformat"}
WINDOW_SEARCHES = {"between", "any_between", "logged_by", "logged_about", "failures_between", "lines_between"}
TAKE_A_SPAN = {"during", "logged_during", "episodes_during"}
# This rule says which times the log files cover.  That is a property of the files, not a fact about the cluster.
ABOUT_FILES = "setup/missing_logs.py"
# A title takes these words from the wording of a fact.
HISTORY_WORDS = re.compile(
    r"\{(?:nodes?|name|resources?|daemon)\} (?:(?:was|were) (?:fenced|lost|frozen|rebooted)|is banned|moved|died|hung)"
)


def own_history_in(source):
    """Yield where a rule formats a time, searches by a window of its own, or words what happened itself."""
    for name in imports_of(source):
        if name.rpartition(".")[2] in TIME_FORMATS | WINDOW_SEARCHES or ".wording.times." in name:
            yield name
    for call in (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Call)):
        function = getattr(call.func, "attr", None) or getattr(call.func, "id", None)
        is_widened = function in TAKE_A_SPAN and any(isinstance(node, ast.BinOp) for node in ast.walk(call))
        is_impact = function == "Part" and "Aspect.IMPACT" in ast.unparse(call)
        titles = [ast.unparse(argument.value) for argument in call.keywords if argument.arg in ("title", "headline")]
        if function in ("state_cause", "inferred_cause"):
            titles += map(ast.unparse, call.args[:1])
        if (
            any(map(HISTORY_WORDS.search, titles))
            or is_widened
            or is_impact
            or function in TIME_FORMATS | WINDOW_SEARCHES
        ):
            yield ast.unparse(call)


def test_rules_leave_times_and_impact_to_the_facts():
    folder = ROOT / "ha_report/diagnosis/rules"
    found = {path.relative_to(folder).as_posix(): [*own_history_in(path.read_text())] for path in folder.rglob("*.py")}
    assert {"format_time" in place or "format_date_time" in place for place in found.pop(ABOUT_FILES)} == {True}
    assert {name: places for name, places in found.items() if places} == {}


@pytest.mark.parametrize(
    "source",
    [
        "from ha_report.common.phrases import format_time as at",
        "finding.time.strftime('%T')",
        "event_lookups.between(events, first, last)",
        "logged_during(incident, node, (time_us - SOON, time_us), 'quorum')",
        "Part(Aspect.IMPACT, Phrase('It moved.'))",
        "Finding(title=Phrase('{node} was fenced', node=node))",
        "state_cause(Phrase('{node} was fenced', node=node), CERTAIN)",
    ],
)
def test_a_rule_with_a_history_of_its_own_is_found(source):
    assert len([*own_history_in(source)]) == 1


# A clause that opens with the state of a resource or node.  findings/state_clauses.py has these, backed by facts.
STATE_CLAUSE = re.compile(
    r"(?:^|[:;] |but )(?:No instance of \{\w+\} is promoted|\{(?:nodes?|names?|resources?)\} (?:runs? on|has no quorum"
    r"|(?:is|are) (?:stopped|down|not started|not running|running (?:on|there|as)|up but|offline|online|in standby|in maintenance)))"
)
# No fact says that a service is dead while the cluster shows it as started, or that one instance of a clone is stopped.
STATES_WITHOUT_A_FACT = {"short_lived.py": 1, "missing_resources.py": 1}


def own_states_in(source):
    """Return the titles, and parts of titles, that word a state.  Unlike sentences and steps, they end without a mark."""
    texts = (str(node.value) for node in ast.walk(ast.parse(source)) if isinstance(node, ast.Constant))
    return [text for text in texts if STATE_CLAUSE.search(text) and not text.endswith((".", ":"))]


def test_titles_leave_states_to_the_facts():
    paths = (ROOT / "ha_report/diagnosis/rules").rglob("*.py")
    assert Counter(path.name for path in paths for _ in own_states_in(path.read_text())) == STATES_WITHOUT_A_FACT


@pytest.mark.parametrize(
    "title", ["{name} is offline", "Nothing runs: {names} are stopped", "{resource} runs on {node}"]
)
def test_a_title_with_a_state_of_its_own_is_found(title):
    assert own_states_in(f"title = Phrase({title!r})") == [title]


def own_conclusions_in(source):
    """Yield the functions that set a finding's title, or give a new one a cause or a confidence."""
    concluding = {"Finding": {"confidence"}, "FindingWording": {"title", "cause"}, "reworded": {"title"}}
    for function in (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.FunctionDef)):
        for call in (node for node in ast.walk(function) if isinstance(node, ast.Call)):
            name = getattr(call.func, "attr", None) or getattr(call.func, "id", None)
            if concluding.get(name, set()) & {argument.arg for argument in call.keywords}:
                yield function.name


def test_only_risks_known_bugs_and_gaps_are_worded_without_a_decision():
    exempt = {"setup", "probes", "causes"}  # the titles in the latter two are those of faults and rows
    paths = (path for path in SOURCES if "diagnosis" in path.parts and exempt.isdisjoint(path.relative_to(ROOT).parts))
    found = {(path.stem, name) for path in paths for name in own_conclusions_in(path.read_text())}
    assert found == {("from_cause", "completed"), ("leftover_nodes", "node_left_over")}


@pytest.mark.parametrize(
    "call", ["FindingWording(title=text)", "Finding(confidence=LIKELY)", "finding.reworded(title=text)"]
)
def test_a_rule_with_a_conclusion_of_its_own_is_found(call):
    assert [*own_conclusions_in(f"def find(): return {call}")] == ["find"]


def revised_decisions_in(source):
    """Yield the functions that replace what the table decides.  One that returns a `Cause` only builds an offer."""
    decided = {"cause", "confidence", "details", "basis", "open_question"}
    for function in (node for node in ast.walk(ast.parse(source)) if isinstance(node, ast.FunctionDef)):
        if function.returns and ast.unparse(function.returns) in ("Cause", "Cause | None", "Iterator[Cause]"):
            continue
        for call in (node for node in ast.walk(function) if isinstance(node, ast.Call)):
            is_revision = getattr(call.func, "attr", None) in ("_replace", "reworded")
            if is_revision and decided & {each.arg for each in call.keywords}:
                yield function.name


def test_no_rule_revises_a_decision():
    paths = [path for path in SOURCES if path.is_relative_to(ROOT / "ha_report/diagnosis/rules")]
    assert paths
    assert not {(path.stem, name) for path in paths for name in revised_decisions_in(path.read_text())}


@pytest.mark.parametrize("field", ["cause", "confidence", "details", "basis", "open_question"])
def test_a_rule_that_revises_a_decision_is_found(field):
    assert [*revised_decisions_in(f"def find() -> Finding: return decided._replace({field}=value)")] == ["find"]


def test_no_rule_reads_the_title_of_a_finding():
    paths = (path for path in SOURCES if "diagnosis" in path.parts and {"rules", "findings"} & set(path.parts))
    owners = {owner for path in paths for owner in re.findall(r"([\w\])]+)\.title\b(?! import)", path.read_text())}
    assert owners == {"fault", "meaning"}


def test_tolerances_in_time_stand_in_one_module():
    length = re.compile(r"^([A-Z_, ]+) = .*(?:\d \* SECOND|timedelta\()", re.MULTILINE)
    units = {"MICROSECOND", "MINUTE", "HOUR", "DAY", "YEAR"}
    checked = (path for path in SOURCES if path.name != "time_tolerances.py" and path.parent.name != "assistant")
    names = {
        (path.name, name) for path in checked for row in length.findall(path.read_text()) for name in row.split(", ")
    }
    assert {(file, name) for file, name in names if name.lstrip("_") not in units} == set()


def test_the_diagnosis_singles_out_no_rule_by_its_name():
    comparison = re.compile(r"""(?:\.rule|\brule\.id)(?: [!=]= | (?:not )?in |\.startswith\()[({]?["_A-Z]""")
    assert comparison.search('if effect.rule == "fenced-alive":')
    assert [path.name for path in SOURCES if "diagnosis" in path.parts and comparison.search(path.read_text())] == []


def test_outputs_import_only_types_from_the_modules_that_their_contract_exempts():
    exempt = set(re.findall(r"reports\.\S+ -> (\S+)", (ROOT / ".importlinter").read_text()))
    names = {name for path in (ROOT / "reports").rglob("*.py") for name in imports_of(path.read_text())}
    imported = {name for name in names if name in exempt or name.rpartition(".")[0] in exempt}
    others = {name for name in imported if not isinstance(pkgutil.resolve_name(name), type)}
    assert imported
    assert others == set()
