"""Which lines and files a page with the lines of every program holds, and that they are masked."""

import base64
import hashlib
import json

import pytest

from ha_report.reporting.page_logs import nearest
from tests.masking.outputs import data_of, run
from tests.masking.secret_cib import CIB, NAMED
from tests.reports.html.logged import FAILURE, WITH_UNDATED_LOG, line, write_bundle

pytestmark = pytest.mark.bulk

KEY = "MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQC7VJTUt9Us8cKj"


class Page:
    def __init__(self, folder, files, *options):
        run(
            "analyze",
            write_bundle(folder, files),
            "-Z",
            "-o",
            folder / "report",
            "--timezone",
            "UTC",
            "--logs=nearby",
            *options,
        )
        self.html = (folder / "report" / "index.html").read_text()
        blocks = data_of(self.html)
        self.everything = self.html + json.dumps(blocks)
        self.texts, self.files = [], {}
        _events, _report, *logs, _csv = blocks
        if logs:
            lines, _headers, files = logs
            self.texts, self.files = lines["text"], {file["name"]: file["lines"] for file in files}


def ticks(seconds):
    lines = [line(second, f"tick {second}.") for second in seconds]
    return "".join(sorted([*lines, FAILURE]))


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ((), [-300]),
        (("--logs", "none"), []),
        (("--logs", "all"), [-900, -300]),
        (("--logs", "all", "--from", "2026-11-23 11:50"), [-300]),
        (("--from", "2026-11-23 11:58"), []),
    ],
)
def test_the_options_choose_the_lines(tmp_path, options, expected):
    files = {"node01/syslog": ticks(range(-1000, 20, 10)), "node01/corosync.conf": "totem {\n  version: 2\n}\n"}
    page = Page(tmp_path, files, *options)
    assert [second for second in (-900, -300) if f"tick {second}." in page.everything] == expected
    assert ("with secrets masked" in page.html) == bool(page.files) == ("none" not in options)
    assert "the nearest were kept" not in page.html


def test_the_nearest_lines_are_kept_and_the_page_says_so(tmp_path, monkeypatch):
    monkeypatch.setattr(nearest, "MAX_MESSAGES", 22)
    page = Page(tmp_path, {"node01/syslog": ticks(range(-1500, 100))})
    assert {f"tick {second}." for second in range(-10, 11)} <= set(page.texts)
    assert {"tick -11.", "tick 11."}.isdisjoint(page.texts)
    assert "the nearest were kept" in page.html


def test_routine_lines_do_not_crowd_out_an_unusual_one_before_them(tmp_path, monkeypatch):
    monkeypatch.setattr(nearest, "MAX_MESSAGES", 22)
    files = {"node01/syslog": ticks(range(-1500, 100)), "node02/syslog": line(-400, "new", node="node02") * 2}
    texts = Page(tmp_path, files).texts
    assert texts[:3] == ["new", "new", "tick -10."]


def test_a_services_log_without_times_opens_as_a_file(tmp_path):
    page = Page(tmp_path, WITH_UNDATED_LOG)
    assert page.files["node01/service_logs.txt"] == ["==> /var/log/app.err <==", "password=******", "out of widgets"]
    assert "Left out" not in page.html


def test_lines_that_do_not_compress_add_at_most_two_megabytes(tmp_path):
    noise = {second: hashlib.shake_128(b"%d" % second).digest(6000) for second in range(-500, -200)}
    lines = [line(second, base64.b64encode(data).decode()) for second, data in noise.items()]
    files = {"node01/syslog": "".join(lines) + FAILURE}
    added = len(Page(tmp_path, files).html) - len(Page(tmp_path, files, "--logs", "none").html)
    assert 1_000_000 < added <= 2_000_000


def test_secrets_are_masked_in_lines_and_files_that_nothing_cites(tmp_path):
    said = [f"refused {NAMED}", '{"msg": "hello", "password": "Qv7inJson99"}', "also Qv7farAway42"]
    log = line(-3000, "password=Qv7farAway42") + "".join(line(-400, text) for text in said) + ticks(range(-20, 0))
    config = (
        f"totem {{\n  version: 2\n}}\n-----BEGIN PRIVATE KEY-----\n{KEY}\n{KEY}\n-----END PRIVATE KEY-----\n# end\n"
    )
    files = {"node01/syslog": log, "node01/cib.xml": CIB, "node01/corosync.conf": config}
    page = Page(tmp_path, files)
    assert "Qv7" not in page.everything
    assert KEY not in page.everything
    assert {"refused ******", "also ******"} <= set(page.texts)
    assert page.files["node01/corosync.conf"][7] == "# end"
    unmasked = Page(tmp_path, files, "--no-redact")
    assert "also Qv7farAway42" in unmasked.texts
    assert "secrets are not masked" in unmasked.html


def test_anonymize_covers_lines_files_and_their_names(tmp_path):
    log = line(-400, "node01 greets 172.20.31.44") + ticks(range(-20, 0))
    files = {"zurich7/syslog": log.replace("node01", "zurich7"), "zurich7/cib.xml": CIB.replace("node01", "zurich7")}
    page = Page(tmp_path, files, "--anonymize")
    assert "greets" in page.texts[0]
    assert len(page.files) == 1
    assert "zurich7" not in page.everything
    assert "172.20.31.44" not in page.everything


def test_a_vendors_trace_is_embedded_only_on_request(tmp_path):
    trace = "".join(f"2026-11-23T11:55:0{second}.000000+00:00\norder {second} of a customer\n" for second in range(5))
    files = {"node01/syslog": ticks(range(-900, 0, 30)), "node01/u01/diag/rdbms/orcl/ORCL/trace/alert_ORCL.log": trace}
    page = Page(tmp_path, files)
    assert "order 3" not in page.everything
    assert "Left out, wholly or in part: node01/u01/diag" in page.html
    assert "order 3" in Page(tmp_path, files, "--logs", "all").everything
