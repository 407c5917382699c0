"""No digest in a masked or anonymised bundle lets its reader test a guess at what was masked."""

import bz2
import hashlib
import re

import pytest
from click.testing import CliRunner

from collectors.redaction import exposing_digests
from ha_report.commands.main import main
from ha_report.placement.reasons.reason import NodeVerdict
from tests.collectors.redaction.anonymizing import anonymous
from tests.placement.cibs import ONLINE, answers, cib, history, operation, primitive, settings, state

pytestmark = pytest.mark.bulk

PUBLIC = {"state": "/srv/app/state"}
WITH_PASSWORD = {"passwd": "Summer2026x", **PUBLIC}
WHOLE_CIB = "0d37f6b44e2cc4150dd649c7dff33530"
BOOT = "5f1c0c9e8d7b4a6f9e2d3c4b5a697887"
AT = "Nov 23 02:05:03 node02 pacemaker-based[125]: info:"


def digest(parameters):
    pairs = "".join(f' {name}="{value}"' for name, value in sorted(parameters.items()))
    return hashlib.md5(f" <parameters{pairs}/>\n".encode(), usedforsecurity=False).hexdigest()


def failed_with(then, now=None, more="", **attributes):
    """Return a CIB in which app failed to start with the parameters `then`, and has the parameters `now`."""
    failure = operation("app", "start", rc=1).replace("app_start", "app_last_failure_0")
    failure = failure.replace("<lrm_rsc_op ", f'<lrm_rsc_op op-digest="{digest(then)}" {more} ')
    attributes["fail-count-app#start_0"] = "INFINITY"
    return cib(
        primitive("app", settings(now or then, "instance_attributes")),
        states=[state("node02", ONLINE, history("app", failure, operation("app", "stop", call=2)), **attributes)],
    )


def redacted(tmp_path, files, *options):
    """Return the texts of some files after `redact`."""
    source, result = tmp_path / "source", tmp_path / "result"
    source.mkdir()
    for name, text in files.items():
        (source / name).write_bytes(bz2.compress(text.encode()) if name.endswith(".bz2") else text.encode())
    done = CliRunner().invoke(main, ["redact", str(source), str(result), *options])
    assert done.exit_code == 0, done.output
    contents = {name: (result / name).read_bytes() for name in files}
    return {name: (bz2.decompress(data) if name.endswith(".bz2") else data).decode() for name, data in contents.items()}


@pytest.mark.parametrize("options", [(), ("--anonymize",)])
def test_the_digests_of_a_password_are_replaced_alike_in_all_files(tmp_path, options):
    secret = digest(WITH_PASSWORD)
    text = failed_with(WITH_PASSWORD, **{"#digests-all": f"app:Dummy:{secret},"})
    log = (
        f"{AT} Diff: +++ 0.8.17 {WHOLE_CIB}\n"
        f"{AT} Parameters to 0ms-interval start action for app on node02 changed: hash was {secret} vs. now {WHOLE_CIB}\n"
        f'{AT} ++ <lrm_rsc_op id="app_last_0" op-digest="{secret[:20]}\n'
    )
    files = {"cib.xml": text, "pe-input-1.bz2": text, "log": log, "log.1.bz2": log, "cib.xml.sig": WHOLE_CIB}
    result = redacted(tmp_path, files, *options)
    stand_in = re.search(r'op-digest="([0-9a-f]{32})"', result["cib.xml"])[1]
    assert [name for name, text in result.items() if secret[:20] in text or WHOLE_CIB in text] == []
    assert [name for name, text in result.items() if stand_in not in text] == ["cib.xml.sig"]


def test_each_run_has_its_own_key():
    assert anonymous(WHOLE_CIB) != anonymous(WHOLE_CIB)


def test_a_masked_bundle_keeps_the_digests_that_crm_simulate_can_match(tmp_path):
    more = (
        f'op-force-restart=" state " op-restart-digest="{digest(PUBLIC)}"'
        f' op-secure-params=" passwd " op-secure-digest="{digest(PUBLIC)}"'
    )
    other = failed_with({"state": "/srv/other"})
    files = {"cib.xml": failed_with(WITH_PASSWORD, more=more), "other.xml": other, "boots": f"0 {BOOT}\n"}
    result = redacted(tmp_path, files)
    assert more in result["cib.xml"]
    assert (result["other.xml"], result["boots"]) == (other, files["boots"])


@pytest.mark.parametrize(
    ("then", "now", "stays"),
    [(PUBLIC, PUBLIC, True), (WITH_PASSWORD, PUBLIC, False), ({"note": "Summer2026x"}, None, False)],
)
def test_beside_a_secret_meta_attribute_a_digest_stays_only_if_the_public_values_give_it(tmp_path, then, now, stays):
    meta = settings({"passwd": "Summer2026x"}, "meta_attributes")
    text = failed_with(then, now).replace("</primitive>", f"{meta}</primitive>")
    result = redacted(tmp_path, {"cib.xml": text})["cib.xml"]
    assert "Summer2026x" not in result
    assert (digest(then) in result) == stays


@pytest.mark.parametrize(
    ("then", "now", "stays"),
    [
        (WITH_PASSWORD, PUBLIC, False),
        (WITH_PASSWORD, {"state": "/srv/new"}, False),
        (WITH_PASSWORD, PUBLIC | {"passwd": "lrm://"}, False),
        (PUBLIC, {"state": "/srv/new"}, True),
        (PUBLIC | {"user": "root"}, None, True),
    ],
)
def test_the_digest_of_a_private_parameter_that_was_removed_is_replaced(tmp_path, then, now, stays):
    more = f'op-secure-params=" user passwd " op-secure-digest="{digest(PUBLIC)}"'
    result = redacted(tmp_path, {"cib.xml": failed_with(then, now, more), "log": f"{AT} hash was {digest(then)}\n"})
    assert [digest(then) in text for text in result.values()] == [stays, stays]
    assert more in result["cib.xml"]


def test_a_secure_digest_is_replaced_if_it_covers_a_masked_argument(tmp_path):
    parameters = {"cmdline_options": "--password Summer2026x"}
    more = f'op-secure-params=" user " op-secure-digest="{digest(parameters)}"'
    text = failed_with(parameters | {"user": "root"}, more=more)
    assert digest(parameters) not in redacted(tmp_path, {"cib.xml": text})["cib.xml"]


def test_a_digest_is_replaced_if_only_another_file_shows_its_value_to_be_secret(tmp_path):
    parameters = {"note": "Summer2026x"}
    files = {"a.xml": failed_with(parameters), "b.xml": failed_with(WITH_PASSWORD)}
    assert digest(parameters) not in redacted(tmp_path, files)["a.xml"]


def test_digests_are_replaced_if_only_a_log_shows_a_setting_to_be_secret(tmp_path):
    parameters = {"note": "Summer2026x"}
    log = f"{AT} login with password=Summer2026x\n{AT} Diff: +++ 0.8.17 {WHOLE_CIB}\n"
    result = redacted(tmp_path, {"cib.xml": failed_with(parameters), "log": log})
    assert digest(parameters) not in result["cib.xml"]
    assert WHOLE_CIB not in result["log"]


@pytest.mark.parametrize(
    ("parameters", "stays"), [(WITH_PASSWORD, False), ({"passwd": "admin"}, False), (PUBLIC, True)]
)
def test_a_digest_in_supportconfig_is_replaced_if_its_cib_has_a_secret(tmp_path, parameters, stays):
    text = (
        f"#==[ Command ]======================================#\n# /usr/sbin/cibadmin -Q\n{failed_with(parameters)}\n"
    )
    assert (digest(parameters) in redacted(tmp_path, {"ha.txt": text})["ha.txt"]) == stays


def test_digests_are_replaced_in_a_log_that_has_the_change_of_a_password(tmp_path):
    change = "/cib/configuration/resources/primitive[@id='a']/instance_attributes[@id='i']/nvpair[@id='a-passwd']"
    log = f"{AT} Diff: +++ 0.8.17 {WHOLE_CIB}\n{AT} +  {change}:  @value=Summer2026x\n"
    assert WHOLE_CIB not in redacted(tmp_path, {"log": log})["log"]


@pytest.mark.parametrize(
    "configuration",
    [
        "primitive app Dummy \\\n\tparams passwd=Summer2026x\n",
        " Resource: app (class=ocf provider=heartbeat type=Dummy)\n  Attributes: passwd=Summer2026x\n",
        "# a long session\n" * 300 + '<nvpair id="a" name="note" value="Summer2026x"/>\n',
    ],
)
def test_digests_are_replaced_in_a_log_whatever_form_the_configuration_has(tmp_path, configuration):
    log = f"{AT} hash was {digest(WITH_PASSWORD)}\n{AT} login with password=Summer2026x\n"
    assert digest(WITH_PASSWORD) not in redacted(tmp_path, {"config.txt": configuration, "log": log})["log"]


def test_the_secrets_of_values_are_not_looked_up_again_for_each_input(tmp_path, monkeypatch):
    lookups = []
    monkeypatch.setattr(exposing_digests, "find_known", lambda text, _: lookups.append(text) or ())
    files = {f"pe-input-{n}.bz2": failed_with(WITH_PASSWORD | {"state": f"/srv/{n}"}) for n in range(20)}
    redacted(tmp_path, files)
    assert len(lookups) == len(files)


def test_a_cib_with_endlessly_nested_rules_is_anonymised(tmp_path):
    rules = '<rule id="r" score="1">' * 3000 + "</rule>" * 3000
    text = failed_with(PUBLIC).replace("<nvpair", rules + "<nvpair", 1)
    result = redacted(tmp_path, {"cib.xml": text}, "--anonymize")["cib.xml"]
    assert (result.count("<rule "), result.count(digest(PUBLIC))) == (3000, 0)


def test_a_cib_with_endlessly_nested_rules_is_masked(tmp_path):
    rules = '<rule id="r" score="1">' * 3000 + "</rule>" * 3000
    text = failed_with(WITH_PASSWORD).replace("<nvpair", rules + "<nvpair", 1)
    assert digest(WITH_PASSWORD) not in redacted(tmp_path, {"cib.xml": text})["cib.xml"]


def test_a_bundle_without_secrets_keeps_all_digests(tmp_path):
    files = {"cib.xml": failed_with(PUBLIC), "log": f"{AT} Diff: +++ 0.8.17 {WHOLE_CIB}\n"}
    assert redacted(tmp_path, files) == files


@pytest.mark.parametrize("options", [(), ("--anonymize",)])
@pytest.mark.parametrize(
    ("then", "now", "counts"),
    [
        (PUBLIC, PUBLIC, True),
        ({"ip": "10.1.2.3"}, {"ip": "10.1.2.3"}, True),
        ({"ip": "10.1.2.3"}, {"ip": "10.1.2.4"}, False),
        (WITH_PASSWORD, WITH_PASSWORD, True),
        (WITH_PASSWORD, PUBLIC, False),
        (PUBLIC | {"user": "root"}, PUBLIC | {"user": "root"}, True),
        (PUBLIC | {"user": "root"}, {"state": "/srv/new", "user": "root"}, False),
        (WITH_PASSWORD, WITH_PASSWORD | {"state": "/srv/new"}, False),
    ],
)
def test_a_failure_counts_in_the_copy_as_it_does_in_the_original(tmp_path, options, then, now, counts):
    public = {name: value for name, value in then.items() if name not in ("passwd", "user")}
    original = failed_with(then, now, more=f'op-secure-params=" passwd user " op-secure-digest="{digest(public)}"')
    copy = redacted(tmp_path, {"cib.xml": original}, *options)["cib.xml"]
    for text in (original, copy):
        verdicts = [answer.verdict for answer in answers(text).values()]
        assert (NodeVerdict.MAY_NOT_RUN in verdicts) == counts


@pytest.mark.parametrize(("now", "counts"), [(PUBLIC, True), ({"state": "/srv/new"}, False)])
def test_the_secure_digest_stands_in_for_one_that_was_replaced(now, counts):
    text = failed_with(WITH_PASSWORD, now, f'op-secure-params=" passwd " op-secure-digest="{digest(PUBLIC)}"')
    verdicts = [answer.verdict for answer in answers(text.replace(digest(WITH_PASSWORD), "0" * 32)).values()]
    assert (NodeVerdict.MAY_NOT_RUN in verdicts) == counts


def test_a_restart_digest_of_a_removed_password_is_replaced_beside_another_password(tmp_path):
    more = (
        f'op-force-restart=" state passwd " op-restart-digest="{digest(WITH_PASSWORD)}"'
        f' op-secure-params=" passwd password " op-secure-digest="{digest(PUBLIC)}"'
    )
    other = {"password": "Winter2026y"}
    text = failed_with(WITH_PASSWORD | other, PUBLIC | other, more)
    assert digest(WITH_PASSWORD) not in redacted(tmp_path, {"cib.xml": text})["cib.xml"]
