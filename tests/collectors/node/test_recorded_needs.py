"""needs.txt as the shell on a node prints it: what it finds in a configuration, and what it keeps to itself."""

import shlex

import pytest

from collectors.node.need_questions import calls_for, recorded_needs
from tests.collectors.collecting import ALL_SHELLS
from tests.collectors.node.fake_node import Node

pytestmark = pytest.mark.bulk

SECRETS = """
password = /var/canary1
api_key: canary2.example.org
url = postgres://app:canary3/x@ledger.example:5432/db?auth=canary4
dsn = "host=ledger.example password=canary5 port=7"
host = canary6
greeting = canary7 /canary8
# log = /var/canary9
"""


@pytest.fixture
def node(tmp_path):
    return Node(tmp_path)


def rows(node, text, shell=("dash",)):
    """Return the rows for a service with this configuration, on a node that resolves one name."""
    node.configure(config=node.write("app/app.conf", text, 0o600))
    resolver = 'timeout() { [ "$4" = ledger.example ]; }'
    output = node.run(f"{resolver}; nodes='red blue'; needs", shell)
    return [line.split() for line in output.splitlines()]


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_paths_hosts_and_ports_are_found_through_includes_and_no_secret_is_printed(node, shell):
    node.write("app/more/a.conf", "listen 192.0.2.1:8080;\nspool = /var/spool/ledger\n")
    found = rows(node, f"{SECRETS}include more/*.conf\n", shell)
    wanted = [["host", "r", "ledger.example:5432"], ["port", "r", "8080"], ["names", "r", "/var/spool/ledger"]]
    assert [row for row in wanted if row not in [each[:3] for each in found]] == []
    assert "canary" not in str(found)
    assert [path.name for path in (node.root / "work").iterdir()] == ["cib.xml"]


@pytest.mark.parametrize(
    ("old", "new", "equal"),
    [
        ("workers = 4", "# tuned\n\n  workers=4  # so", [True, True, True, True, True]),
        ("red", "blue", [False, True, True, True, True]),
        ("id = 1", "id = 2", [False, True, True, True, True]),
        ("= 4", "= 5", [False, False, True, True, False]),
        ("lily", "rose", [True, True, False, True, True]),
        ("workers", "wokrers", [False, False, True, False, True]),
        ("workers", "Workers", [False, False, True, True, True]),
        ("workers", "threads", [False, False, True, False, False]),
    ],
)
def test_checksums_distinguish_settings_from_node_identity_and_secrets(node, old, new, equal):
    text = "name = red.example\nserver-id = 1\nworkers = 4\ndb_password = lily\n"
    first, second = (
        next(row[4:] for row in rows(node, each) if row[0] == "digest") for each in (text, text.replace(old, new))
    )
    assert [one == other for one, other in zip(first, second, strict=True)] == equal


@pytest.mark.parametrize(
    ("text", "rule"), [("a {\nb=1\n}", "terminator"), ("a {\nb=1;", "bracket"), ('a {\nb="1;\n}', "quote")]
)
def test_a_broken_rule_of_syntax_is_noted(node, text, rule):
    assert [{*row[3:]} for row in rows(node, text) if row[0] == "syntax"] == [{"assignment", rule}]


def test_a_script_names_its_modules_and_the_settings_that_it_looks_up(node):
    module = node.write("app/tariff.py", "RATE = 1\n")
    script = node.write("app/main.py", 'import os, tariff\nprint(conf["main"]["region"], conf.get("zone"))\n')
    found = rows(node, f"run = {script}\nregion = north\nzone = 1\n")
    assert [row[2] for row in found if row[0] in ("module", "setting")] == [str(module), "region"]


def test_only_plain_words_of_another_node_become_arguments():
    text = b"names\tr\t/etc/a -\nnames\tr\t/etc/$(b) -\nnames\tr\t/etc/* -\nuser\tr\t-x\nhost\tr\ta;b -\n"
    assert [*map(shlex.split, calls_for("red", {"red": recorded_needs([text])}))] == [["test_paths", "/etc", "/etc/a"]]
