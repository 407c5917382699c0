"""No secret that pcs, crm or cibadmin has written into a configuration is in any output.  CI takes one tool and a tenth of the agents.

Each secret parameter is written alone, first and last in its set, and with awkward characters.  The agents' meta-data
says which parameters are secret, so the test shares no list with the masking.

Each configuration is read as the tool prints it, and as a CIB in nine forms, such as compressed, cut off, mailed or
logged.  Neither end of a planted value may be in anything that `redact`, `share`, `analyze`, `show` or `diff` prints or
writes.  `audit`, `list` and `lines` get two of the forms; `why`, `fleet`, `mcp` and `collect` get one small CIB.
The release check has each agent with one tool.
"""

import json
import tarfile

import pandas as pd
import pytest
from click.testing import CliRunner

from ha_report.commands.main import main
from tests.collectors.fake_ssh import collector_in
from tests.masking import written_configurations as written
from tests.masking.outputs import data_of
from tests.support.sample import ONE_IN, Turn, Turns
lazy from tests.assistant.client import served

pytestmark = [pytest.mark.commands, pytest.mark.long]


def commands_on(source, out, other):
    yield "redact", source, out / "redacted"
    yield "share", source, "-o", out / "shared"
    yield "analyze", source, "--logs", "all", "-o", out / "report"
    yield "show", "--all", source
    yield "diff", other, source
    if source.name in ("cib.xml", "logged.log"):
        yield "show", "--format", "json", source
        yield from ((command, source) for command in ("audit", "list", "lines"))


def files_below(folder):
    for path in (path for path in folder.rglob("*") if path.is_file()):
        if path.name.endswith((".tar.gz", ".tar.xz")):
            with tarfile.open(path) as tar:
                yield from ((member.name, tar.extractfile(member).read()) for member in tar if member.isfile())
        elif path.suffix == ".parquet":
            yield str(path.relative_to(folder)), pd.read_parquet(path).to_csv().encode()
        else:
            yield str(path.relative_to(folder)), path.read_bytes()


def outputs_on(source, out):
    """Yield all that the commands print and write.  Each form is read alone, so that no other can reveal its secrets."""
    out.mkdir()
    empty = out / "empty.xml"
    empty.write_text('<cib epoch="1"><configuration><crm_config/><nodes/><resources/></configuration></cib>')
    for words in commands_on(source, out, empty):
        done = CliRunner().invoke(main, [*map(str, words)], catch_exceptions=False)
        assert "Usage:" not in done.output
        yield words[0], done.output.encode()
    assert (out / "redacted").exists()
    assert source.name != "cib.xml" or ((out / "shared.tar.gz").exists() and (out / "report").exists())
    yield from contents_of(out)


def contents_of(folder):
    for name, data in files_below(folder):
        yield name, data
        if name.endswith("index.html"):
            yield f"the data of {name}", json.dumps(data_of(data.decode())).encode()


def samples():
    """A release check has each tenth of the agents once, and each tool for some of them."""
    tools = (written.by_pcs, written.by_crm, written.by_cibadmin)
    for tenth in range(ONE_IN):
        for number in range(len(tools)):
            place = tenth + ONE_IN * number
            turns = Turns(Turn(place, ONE_IN * len(tools)), release=Turn(number, len(tools)))
            yield pytest.param(tools[(tenth + number) % len(tools)], tenth, marks=turns.mark)


@pytest.mark.parametrize(("tool", "tenth"), [*samples()])
def test_no_output_has_the_value_of_a_secret_parameter(tool, tenth, tmp_path):
    agents = written.installed_agents()[tenth::ONE_IN]
    parameters = dict(pair for agent in agents for pair in written.secret_parameters(agent))
    resources = [*written.resources_with(parameters, first_number=7 * tenth)]
    printed = tool(resources, tmp_path / "live.xml")
    cib = (tmp_path / "live.xml").read_bytes()
    assert len(written.planted_in(cib)) == 2 * len(resources) > 0
    leaks = {}
    for name, data in (printed | written.forms_of(cib)).items():
        (tmp_path / name).write_bytes(data)
        for output, text in outputs_on(tmp_path / name, tmp_path / f"{name}.out"):
            if planted := written.planted_in(text):
                leaks.setdefault(name, {})[output] = min(planted)
    assert not leaks, "\n".join(f"{source}: {found}" for source, found in leaks.items())


@pytest.fixture(scope="module")
def cib(tmp_path_factory):
    """One small configuration, alone in its directory, for the commands that are slow to start."""
    parameters = dict(
        written.secret_parameters(next(a for a in written.installed_agents() if a.name == "fence_ipmilan"))
    )
    live, path = tmp_path_factory.mktemp("live") / "cib.xml", tmp_path_factory.mktemp("bundle") / "cib.xml"
    written.by_cibadmin([*written.resources_with(parameters, first_number=0)], live)
    online = b'<node_state id="1" uname="red" in_ccm="true" crmd="online" join="member" expected="member"/>'
    path.write_bytes(live.read_bytes().replace(b"<status/>", b"<status>%s</status>" % online))
    assert written.planted_in(path.read_bytes())
    return path


def assert_only_secrets_are_missing(outputs):
    assert any(b"fence_ipmilan" in data for _, data in outputs)
    assert [name for name, data in outputs if written.planted_in(data)] == []


def test_why_and_fleet_give_no_secret(cib, tmp_path):
    printed = []
    for words in (
        ("why", cib, "r0", "red"),
        ("fleet", "index", cib.parent, "--into", tmp_path / "index", "--processes", "1"),
        ("fleet", "report", tmp_path / "index", "-o", tmp_path / "page", "--reports", "1"),
    ):
        done = CliRunner().invoke(main, [*map(str, words)], catch_exceptions=False)
        assert done.exit_code == 0, done.output
        printed.append((words[0], done.output.encode()))
    assert_only_secrets_are_missing([*printed, *contents_of(tmp_path)])


def test_mcp_serves_no_secret(cib):
    questions = {"report": {}, "facts": {}, "audit": {}, "read": {"file": "cib.xml"}, "search": {"pattern": "nvpair"}}
    with served(cib.parent) as ask:
        assert_only_secrets_are_missing([(tool, ask(tool, **given).encode()) for tool, given in questions.items()])


def test_collect_keeps_no_secret(cib, tmp_path):
    collect = collector_in(tmp_path)
    done = collect("-n", "red", "bundle", environment={"CIB_file": str(cib)})
    assert "fence_ipmilan" in (collect.here / "bundle/red/cib.xml").read_text()
    assert_only_secrets_are_missing([("collect", (done.stdout + done.stderr).encode()), *contents_of(collect.here)])
