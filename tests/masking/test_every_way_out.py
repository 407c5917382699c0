"""The page, the exports, the screens and the tables of `load` mask the same."""

import base64
import gzip
import re
from functools import cached_property
from pathlib import Path

import pytest
from click.testing import CliRunner

import ha_report
from ha_report.commands.main import main
from ha_report.errors import UserError
from ha_report.masking import all_files
from ha_report.masking.mask import Mask
from ha_report.notebook import Loaded

PASSWORD, SITE_SECRET, DIGEST = "Tr0ub4dor-x91", "Kx7pq-Lm20a", "666b5b2b60b0a4133b1a364e6363db93"
LOG = f"""\
2027-01-07T09:00:00+00:00 node01 mysql(db)[158]: ERROR: password={PASSWORD} and site_unlock={SITE_SECRET} were refused
2027-01-07T09:00:01+00:00 node01 pacemaker-controld[96]:  notice: Result of start operation for db on node01: error
"""
CIB = f"""\
<cib crm_feature_set="3.16.2" validate-with="pacemaker-3.9" epoch="9" num_updates="3" admin_epoch="0" have-quorum="1" dc-uuid="1">
<configuration><crm_config/><nodes><node id="1" uname="node01"/></nodes><resources>
<primitive id="db" class="ocf" provider="heartbeat" type="mysql"><instance_attributes id="i">
<nvpair id="i-u" name="user" value="mysql"/><nvpair id="i-p" name="test_passwd" value="ab1"/>
<nvpair id="i-s" name="site_unlock" value="xy7"/></instance_attributes></primitive>
</resources><constraints/></configuration>
<status><node_state id="1" uname="node01" in_ccm="true" crmd="online" join="member" expected="member"><lrm id="1"><lrm_resources>
<lrm_resource id="db" type="mysql" class="ocf" provider="heartbeat">
<lrm_rsc_op id="db_last_0" operation_key="db_start_0" operation="start" transition-key="3:1:0:a" transition-magic="0:1;3:1:0:a" \
exit-reason="{PASSWORD} and {SITE_SECRET} were refused" on_node="node01" call-id="5" rc-code="1" op-status="0" interval="0" \
last-rc-change="1799312400" op-digest="{DIGEST}"/>
</lrm_resource></lrm_resources></lrm></node_state></status></cib>
"""
PRIVATE = re.compile(rf"{PASSWORD}|{SITE_SECRET}|{DIGEST}|\b(?:ab1|xy7)\b")
TABLES = [name for name, member in vars(Loaded).items() if isinstance(member, cached_property)]


@pytest.fixture(autouse=True)
def _inputs(tmp_path, monkeypatch):
    monkeypatch.chdir(tmp_path)
    Path("in").mkdir()
    Path("in/messages").write_text(LOG)
    Path("in/cib.xml").write_text(CIB)


def run(words):
    return CliRunner().invoke(main, words, catch_exceptions=False)


def all_that_left(result):
    """Return the output and the written files, with the compressed parts of pages unpacked."""
    text = "".join([result.output, *(path.read_text() for path in Path().glob("out*/**/*.*"))])
    return re.sub(r"H4sI[\w+/=]+", lambda part: gzip.decompress(base64.b64decode(part[0])).decode(), text)


def all_that_is_shown(loaded):
    tables = [repr(getattr(loaded, name).to_dict("list")) for name in TABLES]
    return "".join([repr(loaded), loaded._repr_html_(), *tables])


@pytest.mark.long
@pytest.mark.parametrize(
    "words",
    [
        "analyze in -o out --logs all",
        "show --all in",
        "show --format json in",
        "lines in",
        "diff in/cib.xml in --format json",
    ],
)
def test_a_command_masks_the_secrets_of_the_site(words):
    assert SITE_SECRET in all_that_left(run(f"{words} --no-redact".replace("out", "out-raw")))
    for path in Path().glob("out*/*"):
        path.unlink()
    assert PRIVATE.findall(all_that_left(run(f"{words} -p site_unlock"))) == []


@pytest.mark.long
def test_a_fleet_masks_the_secrets_of_the_site():
    run("fleet index in --into index --processes 1 -p site_unlock")
    failures = run("fleet query index --format csv --sql 'SELECT * FROM failed_operations'").output
    assert "were refused" in failures
    assert PRIVATE.findall(failures + all_that_left(run("fleet report index -o out -p site_unlock"))) == []


@pytest.mark.parametrize(
    "command", ["list", "why", "audit", "status", "demo", "watch on", "collect", "share", "redact"]
)
def test_the_other_commands_take_patterns_too(command):
    assert "this is not a regular expression" in run(f"{command} -p '('").stderr


@pytest.mark.parametrize(("words", "suggested"), [("list", "show"), ("show --all", "lines")])
def test_a_suggested_command_keeps_the_pattern(words, suggested):
    assert f"ha-report {suggested} in/messages -p site_unlock" in run(f"{words} in/messages -p site_unlock").output


@pytest.mark.parametrize("words", ["show in -p pin --no-redact", "show in --no-redact -p pin"])
def test_a_pattern_is_not_ignored_silently(words):
    assert "leave out --no-redact" in run(words).stderr


def test_a_secret_of_the_site_is_learnt_from_a_line_of_a_large_log_that_is_not_shown(monkeypatch):
    monkeypatch.setattr(all_files, "MIN_SIFTED_SIZE", 0)
    unlabelled = LOG.replace("site_unlock=", "")
    Path("in/messages").write_text(f"2027-01-06T09:00:00+00:00 node01 shop[7]: site_unlock={SITE_SECRET}\n{unlabelled}")
    said = run("show in/messages -p site_unlock").output
    assert ("were refused" in said, SITE_SECRET in said) == (True, False)


def test_only_the_digests_of_pacemaker_are_masked():
    lines = [f"Parameters to db_start_0 on node01 changed: was {DIGEST} vs. now {DIGEST[::-1]}", f"Boot {DIGEST}"]
    assert Mask().lines(lines) == ["Parameters to db_start_0 on node01 changed: was ****** vs. now ******", lines[1]]


def test_load_masks_all_tables():
    loaded = ha_report.load("in", secrets="site_unlock")
    assert PRIVATE.findall(all_that_is_shown(loaded)) == []
    assert loaded.snapshots["parameters"][0] == {
        "db": {"user": "mysql", "test_passwd": "******", "site_unlock": "******"}
    }


def test_load_gives_the_raw_text_on_request():
    shown = all_that_is_shown(ha_report.load("in", redact=False))
    assert set(PRIVATE.findall(shown)) >= {PASSWORD, SITE_SECRET, "ab1", "xy7"}


@pytest.mark.parametrize("options", [{"secrets": ["("]}, {"secrets": ["pin"], "redact": False}])
def test_load_refuses_patterns_that_it_cannot_apply(options):
    with pytest.raises(UserError):
        ha_report.load("in", **options)
