"""A default page holds no line of an unrelated program, unless the report quotes it."""

import html
import re
import shlex

import pytest

from tests.masking.failed_unit import CIB
from tests.masking.outputs import files_in, run
from tests.reports.html.logged import line, write_bundle

pytestmark = pytest.mark.bulk

BUSINESS = {
    "billing": "charged the card of {}",
    "postfix/smtp": "delivered the invoice of {}",
    "nginx": '"GET /orders/{} HTTP/1.1" 200',
    "postgres": "ERROR:  duplicate key (name)=({})",
    "payroll": '{{"level": "info", "msg": "paid", "employee": "{}"}}',
    "clinic": "level=warn msg=overdue patient={}",
    "java": "cannot book the trip\n\tfor the traveller {}",
    "smbd": "opened dismissal-{}.pdf",
    "imap(sales)": "INFO: saved a mail from {}",
    "asterisk": "call from {}",
}
FAILURE = line(0, " notice: Result of start operation for shop on node01: error", "pacemaker-controld")
RELEVANT = {
    "corosync": "  [KNET  ] pmtud: Global data MTU changed to: 1397",
    "kernel": "eth3: renamed from veth9",
    "systemd": "Reloading requested",
    "Dummy(shop)": "INFO: still here",
    "shop": "WARNING: the cache is cold",
}


def planted_in(text):
    return set(re.findall(r"Customer[A-Z]{2}", text))


@pytest.fixture
def bundle(tmp_path):
    lines = [FAILURE, line(20, "INFO: sold a hat to CustomerZZ", "shop")]
    lines += [line(20, text, program) for program, text in RELEVANT.items()]
    for moment, second in zip("ABCD", (-400, -1, 1, 25), strict=True):
        for letter, (program, text) in zip("ABCDEFGHIJ", BUSINESS.items(), strict=True):
            lines.append(line(second, text.format(f"Customer{moment}{letter}"), program))
    own_logs = "==> /var/log/erp.log <==\n2026-11-23 12:00:20 CustomerYY\n==> /var/log/erp.err <==\nCustomerXX\n"
    files = {"node01/syslog": "".join(sorted(lines)), "node01/cib.xml": CIB, "node01/service_logs.txt": own_logs}
    return write_bundle(tmp_path, files)


def analyze(bundle, *options):
    said = run("analyze", bundle, "-o", bundle.parent / "report", "--timezone", "UTC", *options)
    files = files_in(bundle.parent / "report")
    return said, files["index.html"] + files["data"]


@pytest.mark.parametrize("options", [(), ("--anonymize",), ("--logs", "none")])
def test_business_data_is_in_the_page_only_where_the_report_quotes_it(bundle, options):
    _, page = analyze(bundle, *options)
    quoted = planted_in("".join(re.findall(r'(?s)<dl class="parts">.*?</dl>', page)))
    assert planted_in(page) == quoted
    assert quoted <= {"CustomerBD", "CustomerBF", "CustomerBG"}  # the complaints just before the failure


@pytest.mark.parametrize(
    ("text", "is_quoted"),
    [("paid CustomerAA", False), ("ERROR: cannot pay CustomerAA", True), ("moved shop for CustomerAA", True)],
)
def test_an_outsider_is_quoted_only_if_it_complains_or_names_the_service(tmp_path, text, is_quoted):
    _, page = analyze(write_bundle(tmp_path, {"node01/syslog": line(-1, text, "payroll") + FAILURE}))
    assert bool(planted_in(page)) == is_quoted


def test_other_lines_are_counted_and_the_printed_command_shows_them(bundle):
    said, page = analyze(bundle)
    assert "cluster and system logs" in said
    assert [text for text in RELEVANT.values() if text[-10:] not in page] == []
    assert "asterisk (4)" in page
    period = html.unescape(re.search(r"<code>ha-report lines SOURCE (.*?)</code>", page)[1])
    assert run("lines", bundle, *shlex.split(period)).count("call from") == 4


@pytest.mark.parametrize("choice", ["nearby", "all"])
def test_every_programs_lines_are_embedded_on_request(bundle, choice):
    said, page = analyze(bundle, "--logs", choice)
    assert "every program's" in said
    assert len(planted_in(page)) == 43
