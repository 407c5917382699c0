"""The hosts and accounts that stay in a masked configuration get pseudonyms, and words of messages get none."""

import pytest

from collectors.redaction.settings.hosts_and_accounts import hosts_and_accounts_in
from tests.collectors.redaction.anonymizing import anonymous
from tests.masking.outputs import run

SETTINGS = """\
# ha-report: service-config
==> /etc/shop/shop.yml
username: kschmidt
hosts: [kyoto, "osaka:2379"]
url: postgresql://nagoya:5432/orders
==> /etc/shop/shop.conf
{"dbHost": "sapporo", "user": "mtanaka"}
primary_conninfo = 'host=sendai user=jdoe'
valid users = asmith bjones
SystemGroup lpfolk
server kobe 10.0.0.1:80
<host>nara</host>
OPTS="--db-user rlee"
remote vpn2.acmecorp.de
"""
NAMES = "kschmidt kyoto osaka nagoya sapporo mtanaka sendai jdoe asmith bjones lpfolk kobe nara rlee acmecorp".split()


def test_no_name_of_a_setting_stays_in_any_file(tmp_path):
    (tmp_path / "in/node01").mkdir(parents=True)
    (tmp_path / "in/node01/service_config.txt").write_text(SETTINGS)
    (tmp_path / "in/node01/messages").write_text("".join(f"no answer from {name}\n" for name in NAMES[:-1]))
    run("redact", "--anonymize", tmp_path / "in", tmp_path / "out")
    text = "".join(path.read_text() for path in (tmp_path / "out").glob("*/*"))
    assert [name for name in NAMES if name in text] == []
    assert "username: user1\n" in text


@pytest.mark.parametrize(
    "text",
    [
        "pam_env(sshd:session): deprecated reading of user environment enabled",
        "Failed to determine the list of user sessions, and of user frobnicators",
        "Failed password for invalid user environment from ::1 port 22\nFailed to load environment files",
    ],
)
def test_a_word_of_a_message_is_no_user(text):
    assert anonymous(text) == text


def test_the_user_of_a_session_gets_a_pseudonym():
    assert anonymous("New session 4 of user kschmidt.") == "New session 4 of user user1."


def test_a_resource_with_the_name_of_a_user_is_renamed_in_its_operations_too():
    text = '<primitive id="shop"/> USER=shop shop_start_0 fail-count-shop'
    assert anonymous(text) == text.replace("shop", "user1")


def test_a_setting_of_the_server_names_no_host():
    settings = "collation-server = utf8mb4_general_ci\ncharacter_set_server = utf8mb4\nlog-server = kestrel\n"
    assert [*hosts_and_accounts_in(settings)] == [(False, "kestrel")]
