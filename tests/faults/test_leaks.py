"""Secrets and names that once survived masking, and harmless words that it once destroyed.  All are made up."""

import email
import re
from pathlib import Path
from xml.etree import ElementTree as ET

import pytest

from tests.commands.sharing import members, written
from tests.faults.inputs import output_of, result_of
from tests.masking.outputs import data_of, run

pytestmark = pytest.mark.bulk

PLANTED = r"Pz\d*vT8mq"
SECRETS = [
    ("names-ending-in-pass", "journal.log", "MadeUp"),
    ("quoted-config-line-secret", "in", "gJTeKdNnFRIBXuDL7DxtpYlS"),
    ("secret-in-agent-default", "in", "MadeUp"),
    ("secret-in-logged-command", "messages", f"{PLANTED}|7c1d52e9a04b6f3382d5|5f0c54aa91d7be3c2f48e6a0b1d9c7e3"),
    ("secret-in-sudo-arguments", "in", "MadeUp|0xfeedc0de"),
    ("secret-inside-parameter-value", "cib.xml", f"{PLANTED}|xq7hd10k3m9tbnf8rwcy5pzeoa"),
    ("secret-named-by-id-ref", "cib.xml", "Kx29mWp"),
    ("secrets-in-logins", "in", "Zq"),
    ("share-keeps-european-password-labels", "in", "cerisebleue|naranjadulce|heronmoss"),
    ("snmp-v3-passphrases-in-alert", "cib.xml", "Kx29mWp"),
    ("sql-passwords-unmasked", "service_logs.txt", r"Zq\d*tiger"),
    ("sudo-env-in-page", "in", "f7EbsDe0G9Cryn687neLfjVH"),
]
SHARED_CASES = ("secret-in-logged-command", "secret-inside-parameter-value", "share-keeps-european-password-labels")
SHARED_SECRETS = [row for row in SECRETS if row[0] in SHARED_CASES]
NAMES = {
    "anonymize-keeps-address-spellings": "83_151_26_16|3cecef129aea|3cec.ef12.9ad9|1.f.8.0.2.0.a.2.ip6",
    "anonymize-keeps-hosts-in-parameters": "kolbenwerk|esxq21|sapqx7ers|trapsinkq4|aclbhatt|chapuserq|repl_uq",
    "anonymize-keeps-names-in-system-logs": "svc_tanaka|ynakagawa|cferreira|mdubois|nfeldspar|deploybot|winfs33"
    "|clientwk19|qnetarb5|siemq3|morrowgate|esx14|sarhostq",
    "anonymize-keeps-node-in-longer-name": "frkprdsql",
    "share-keeps-cloud-account": "481516234277|pieter.vloet|c41e77aa-0b5d|e92b10f4-3c6a|belvoir-erp-prod",
    "share-keeps-domain-login-and-site": "pgrunewald|Zwieselmann|brombeerladen",
}


def text_in(place):
    """Return the text of a file or of all files in a folder; a page comes with its packed data."""
    paths = [path for path in (Path(place), *Path(place).rglob("*")) if path.is_file()]
    assert paths
    texts = [path.read_text(errors="replace") for path in paths]
    return "\n".join([*texts, *(str(data_of(path.read_text())) for path in paths if path.suffix == ".html")])


def shared_text():
    """Return what `share` wrote, without the encoded data of its page, in which any short word may turn up."""
    files = {name: content.decode(errors="replace") for name, content in members().items()}
    texts = (str(data_of(text)) if name.endswith(".html") else text for name, text in files.items())
    return "\n".join([text_in("bug-report.txt"), *files, *texts])


def assert_gone(pattern, source, text):
    assert re.search(pattern, text_in(source))
    assert re.findall(pattern, text) == []


@pytest.mark.parametrize(("name", "source", "secrets"), SECRETS, ids=[row[0] for row in SECRETS])
def test_redact_leaves_no_secret(given, name, source, secrets):
    given(name)
    run("redact", source, "clean")
    assert_gone(secrets, source, text_in("clean"))


@pytest.mark.parametrize(("name", "source", "secrets"), SHARED_SECRETS, ids=[row[0] for row in SHARED_SECRETS])
def test_share_leaves_no_secret(given, name, source, secrets):
    given(name)
    run("share", source)
    assert_gone(secrets, source, shared_text())


@pytest.mark.parametrize("name", NAMES)
def test_share_leaves_no_name(given, name):
    given(name)
    run("share", "in")
    assert_gone(NAMES[name], "in", shared_text())


def test_no_secret_stays_in_the_configurations_of_services(given):
    given("service-config-secrets")
    run("redact", "in", "clean")
    assert_gone("|".join(map(re.escape, Path("secrets.txt").read_text().splitlines())), "in", text_in("clean"))


def test_a_password_is_masked_after_its_japanese_name_and_in_a_login_of_oracle():
    written("in/messages", "Dec 30 09:00:01 node01 app[904]: 接続失敗 パスワード：WinterLake71\n")
    written(
        "in/cib.xml",
        '<cib><configuration><resources><primitive id="r" class="ocf" provider="site" type="ledger">'
        '<instance_attributes id="a"><nvpair id="n" name="dbconn" value="scott/MapleGate42@ORCL"/></instance_attributes>'
        "</primitive></resources></configuration></cib>",
    )
    run("redact", "in", "clean")
    assert_gone("WinterLake71|MapleGate42", "in", text_in("clean"))


def test_the_attachment_of_a_mail_is_masked(given):
    def decoded(name):
        parts = email.message_from_bytes(Path(name).read_bytes()).walk()
        return str([part.get_payload(decode=True) for part in parts])

    given("redact-skips-mail-attachment")
    run("redact", "--anonymize", "mail.eml", "clean.eml")
    private = re.compile(r"ZqUtf77x|frkprdsql02|83\.151\.26\.16")
    assert len(set(private.findall(decoded("mail.eml")))) == 3
    assert private.findall(decoded("clean.eml")) == []


def test_the_passwords_of_sap_and_of_the_audit_log_are_neither_in_the_page_nor_in_the_lines(given):
    given("page-keeps-sap-and-audit-passwords")
    run("analyze", "journal.log", "-o", "report")
    text = str(data_of(Path("report/index.html").read_text())) + output_of("lines", "journal.log")
    assert_gone("Kq[A-Za-z0-9]{11}7z", "journal.log", text)


def test_a_word_that_an_earlier_line_shows_to_be_a_password_is_masked_in_a_quotation():
    lines = [
        "01:00:00 node01 shop[7]: connecting with password=Zqmadeup81x",
        *(f"01:10:{second} node01 shop[7]: served a request" for second in range(10, 60)),
        "02:00:00 node01 shop(shop)[9]: ERROR: backend rejected Zqmadeup81x",
        "02:00:00 node01 pacemaker-controld[3]:  notice: Result of start operation for shop on node01: error",
    ]
    screen = output_of("show", written("syslog", "".join(f"Nov 23 {line}\n" for line in lines)))
    assert "backend rejected" in screen
    assert "Zqmadeup81x" not in screen


def test_the_digests_of_cibs_that_differ_are_replaced_if_a_password_was_masked():
    digests = "5d41402abc4b2a76b9719d911017c592", "7d793037a0760186574b0282f2f435e7"
    written(
        "in/cib.xml",
        '<cib epoch="14"><configuration><resources><primitive id="fence" class="stonith" type="fence_ipmilan">'
        '<instance_attributes id="f"><nvpair id="f1" name="password" value="MadeUp-Winter7"/></instance_attributes>'
        "</primitive></resources></configuration><status/></cib>",
    )
    written(
        "in/pacemaker.log",
        "Nov 23 10:00:00.200 node1 pacemaker-based     [1100] (process_ping_reply) \tnotice: "
        f"Local CIB 0.14.2.{digests[0]} differs from node2: 0.14.2.{digests[1]} 0x55d0c0a1b2c0\n",
    )
    run("redact", "in", "clean")
    assert_gone("|".join(digests), "in", text_in("clean"))


def test_users_and_hosts_of_sudo_and_of_the_package_log_are_replaced(given):
    given("anonymize-keeps-users-and-hosts")
    run("redact", "--anonymize", "in", "out/clean")
    run("analyze", "--anonymize", "in", "-o", "out/report")
    names = "ivanovd|rossig|nakamuray|fernandezr|nas-berlin4|qnet-osaka2|bergstroml|adminws44"
    assert_gone(names, "in", text_in("out/clean") + text_in("out/report"))


def test_people_and_clients_in_the_embedded_logs_are_replaced(given):
    given("anonymize-keeps-mail-names")
    run("analyze", "--logs", "all", "--anonymize", "journal.log", "-o", "report")
    names = "hanna.lindqvist|olga.berg|okaforc|silvar|brandtk|jansenp|yilmaze|wsfinance12|laptop-greta"
    assert_gone(names, "journal.log", text_in("report/index.html"))


def test_the_login_in_the_source_of_a_recorded_mount_is_replaced(given):
    given("anonymize-keeps-mount-login")
    run("analyze", "--anonymize", "in", "-o", "report")
    assert "fuse.sshfs" in text_in("report/report.md")
    assert_gone("ktanaka", "in", text_in("report"))


def test_a_statement_in_a_trace_that_the_page_does_not_print_is_not_hidden_in_its_data():
    results = [("00:10", "start", "ok"), ("10:00", "monitor", "error"), ("10:04", "stop", "ok")]
    written("in/cib.txt", "node 1: node01\nprimitive hana ocf:suse:SAPHana params SID=HA1 InstanceNumber=00\n")
    written(
        "in/node01/messages",
        "".join(
            f"2026-11-23T00:{time}+00:00 node01 pacemaker-controld[3]:  notice: "
            f"Result of {operation} operation for hana on node01: {result}\n"
            for time, operation, result in results
        ),
    )
    written(
        "in/node01/vendor_traces.txt",
        "# ha-report: vendor-traces\n==> /usr/sap/HA1/HDB00/node01/trace/indexserver_node01.30003.000.trc\n"
        "[1]{2}[3/-1] 2026-11-23 00:09:50.000000 i SQL  a.cc(1) : UPDATE PAY SET SUM=91000 WHERE NAME='Zqstaff'\n"
        "[1]{2}[3/-1] 2026-11-23 00:09:51.000000 e SQL  a.cc(1) : failed: cannot commit\n",
    )
    run("analyze", "--logs", "none", "in", "-o", "report")
    assert_gone("Zqstaff", "report/report.json", text_in("report/index.html"))


def test_the_card_number_in_an_unrelated_program_s_line_is_not_in_the_page(given):
    given("analyze-silent-on-embedded-logs")
    run("analyze", "--anonymize", "journal.log", "-o", "report")
    assert_gone("4111111111111111", "journal.log", text_in("report/index.html"))


@pytest.mark.parametrize(
    ("name", "source"),
    [
        ("masking-destroys-error-text", "syslog"),
        ("masking-hides-commands-and-errors", "syslog"),
        ("masking-hides-credential-error", "journal.log"),
        ("masking-hides-pam-chauthtok", "in/messages"),
    ],
)
def test_a_log_without_a_secret_stays_as_it_is(given, name, source):
    given(name)
    run("redact", source, "clean")
    assert text_in("clean") == text_in(source)


@pytest.mark.parametrize("word", ["origin", "epoch", "written"])
def test_a_password_that_is_a_word_of_the_cib_s_markup_does_not_break_the_cib(word):
    cib = '<cib epoch="8" cib-last-written="Mon Dec 28 04:30:44 2026" update-origin="node01"><configuration/></cib>'
    written("in/node01/cib.xml", cib)
    written("in/node01/messages", f"Dec 28 04:30:00 node01 sync[12]: connecting with password={word}\n")
    run("redact", "in", "clean")
    assert f"password={word}" not in text_in("clean")
    assert ET.parse("clean/node01/cib.xml").getroot().attrib.keys() == {"epoch", "cib-last-written", "update-origin"}  # noqa: S314


def test_share_warns_if_a_pseudonym_hides_that_a_node_s_name_had_the_wrong_case(given):
    given("share-changes-cause-of-miscased-node")
    assert "no node with that name" in output_of("show", "--brief", "in")
    assert "the diagnosis is different" in result_of("share", "in").stderr
