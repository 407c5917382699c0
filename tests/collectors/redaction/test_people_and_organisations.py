"""Full names, organisations, descriptions and hidden words get pseudonyms, and harmless text stays."""

import pytest

from collectors.redaction.hidden_words import HiddenWords, why_not_hidden
from collectors.redaction.pseudonyms import Pseudonyms
from tests.collectors.redaction.anonymizing import anonymous

ADDRESS = "<user1@domain1.example>"


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("go to Ilka Brandvold <ib7@quorvex.de>; ask ILKA BRANDVOLD", f"go to user1 {ADDRESS}; ask user1"),
        ('To: "Brandvold, Ilka" <ib7@quorvex.de>', f'To: "user1" {ADDRESS}'),
        ("Notify Jürgen van Öst <jvo@quorvex.de>", f"Notify user1 {ADDRESS}"),
        ("by Mark Brandvold <mark.brandvold@quorvex.de>", f"by user1 {ADDRESS}"),
        ("by Ilka <ilka7@quorvex.de>", f"by user1 {ADDRESS}"),
        ("by Ilka Brandvold &lt;ib7@quorvex.de&gt;", "by user1 &lt;user1@domain1.example&gt;"),
        ("by Ilka Brandvold <info@quorvex.de>", "by user1 <info@domain1.example>"),
        ("/home/ilka.brandvold: Ilka Brandvold; BRANDVOLD, Ilka", "/home/user1: user1; user1"),
        ("ib7:x:1004:100:Ilka Brandvold,,,:/:\nfor Ilka Brandvold", "user1:x:1004:100:user1,,,:/:\nfor user1"),
        ("uid=500(ib7) Ilka Brandvold <ib7@quorvex.de>", f"uid=500(user1) user1 {ADDRESS}"),
        ("Connection Refused <ib7@quorvex.de>", f"Connection Refused {ADDRESS}"),
        ("Undeliverable <ib7@quorvex.de>", f"Undeliverable {ADDRESS}"),
        ("/home/backup.server: the backup server", "/home/user1: the backup server"),
        ("qx1adm:x:1001:79:SAP System Administrator:/:", "user1:x:1001:79:SAP System Administrator:/:"),
    ],
)
def test_a_full_name_gets_the_pseudonym_of_its_login_and_other_words_stay(text, expected):
    assert anonymous(text) == expected


@pytest.mark.parametrize("domain", ["quorvex.de", "muc.quorvex.com", "quorvex.co.uk"])
def test_the_organisation_of_a_domain_is_replaced_as_a_word(domain):
    text = anonymous(f"info@{domain} Quorvex /opt/quorvex/ QUORVEX_HOME quorvexd")
    assert text.partition(" ")[2] == "org1 /opt/org1/ org1_HOME quorvexd"


@pytest.mark.parametrize(
    "domain", ["cluster.lan", "podman.lan", "netapp.com", "example.com", "sap.com", "libfoo.org", "oracle.de"]
)
def test_a_common_word_vendor_or_project_in_a_domain_stays_elsewhere(domain):
    label = domain.partition(".")[0]
    assert anonymous(f"info@{domain} said {label}").endswith(f" said {label}")


@pytest.mark.parametrize(
    "form",
    [
        '<primitive id="a" description="{}" class="ocf"/>',
        '<nvpair id="a" name="description" value="{}"/>',
        "info: ++ <nvpair value='{}' name='description'/>",
        "info: +  /cib/configuration/resources/primitive[@id='a']:  @description={}, @type=Dummy",
        "info: +  /cib/configuration/resources/x/nvpair[@id='a-description']:  @value={}",
        '    description="{}"',
        'primitive a Dummy description="{}" \\',
    ],
)
def test_a_description_is_replaced_in_each_form_of_the_configuration(form):
    assert anonymous(form.format("Payroll, ask Ilka")) == form.format("description1")


@pytest.mark.parametrize(
    ("row", "expected"),
    [
        ("  * vip\t(ocf:heartbeat:IPaddr2):\t Started {}", "  * vip\t(ocf:heartbeat:IPaddr2):\t Started ({})"),
        ("vip\t(ocf::heartbeat:IPaddr2):\tStopped (disabled) {}\r", "vip\t(ocf::heartbeat:IPaddr2):\tStopped (disabled) ({})\r"),
        ("  * web\t(systemd:nginx):\t Started n1 ({})", "  * web\t(systemd:nginx):\t Started n1 ({})"),
        ("vip#011(ocf::heartbeat:IPaddr2):#011Stopped {} ", "vip#011(ocf::heartbeat:IPaddr2):#011Stopped ({}) "),
        ("<span>web (systemd:nginx): Stopped ({})</span>", "<span>web (systemd:nginx): Stopped ({})</span>"),
        ("  * Resource Group: g ({}):", "  * Resource Group: g ({}):"),
        ("  * Clone Set: c [db] ({}) (promotable):", "  * Clone Set: c [db] ({}) (promotable):"),
    ],
)  # fmt: skip
def test_a_description_is_replaced_in_the_rows_of_a_status(row, expected):
    text = '<primitive description="{0}"/>\n'
    assert anonymous((text + row).replace("{}", "{0}").format("Payroll (ask Ilka), 555 0199")) == (
        text.format("description1") + expected.format("description1")
    )


def test_a_description_does_not_replace_the_node_or_a_flag_in_a_status():
    cib = '<node id="1" uname="kyoto7" description="kyoto7"/><primitive description="disabled"/>\n'
    assert anonymous(cib + "a (lsb:a): Started kyoto7 (disabled)").endswith("Started host1 (disabled)")


def test_a_description_ends_at_its_own_closing_quote():
    assert anonymous(r'primitive a Dummy description="the \"gold\" shop" \\').count("shop") == 0
    assert anonymous('<op\n  description="C:\\" name="x"/>') == '<op\n  description="description1" name="x"/>'


@pytest.mark.parametrize(("account", "stays"), [("avahi", True), ("landscape", True), ("ib7", False)])
def test_a_system_account_stays_even_if_no_file_shows_its_id(account, stays):
    assert (account in anonymous(f"pam_unix(cron:session): session opened for user {account} by (uid=0)")) == stays


def test_a_description_is_recognised_in_commands_but_not_in_the_texts_of_other_programs():
    text = '<group description="{0}"/>\n  Description: {1}\npcs resource update a description={1} --wait\n'
    others = 'Description: Debian\nDescription=R&D shop\nStarted R&D shop.\nerror description="no route"\n'
    assert anonymous(text.format("R&amp;D shop", "R&D shop") + others) == text.format(*["description1"] * 2) + others


@pytest.mark.parametrize(
    ("word", "text", "expected"),
    [
        ("Falcon", "g_falcon_start_0 falcond Falcon FALCON", "g_word1_start_0 word1d Word1 WORD1"),
        ("müller & co", "MÜLLER & CO, m&#xFC;ller &amp; co", "WORD1, word1"),
        ("art", "start of art", "start of word1"),
        ("abc", "abc 0f3abc9911d2e4f7a8", "word1 0f3abc9911d2e4f7a8"),
        ("DE02120300000000202051", "IBAN DE02120300000000202051", "IBAN WORD1"),
        ("+49 69 555 0199", "call +49 69 555 0199", "call word1"),
        ("5550199", "5550199, last-rc-change=1795550199", "word1, last-rc-change=1795550199"),
        ("4111111111111111", "card4111111111111111", "cardword1"),
        ("5550199", "row#0115550199 ?q=tel%205550199", "row#011word1 ?q=tel%20word1"),
        ("Jan", "12-Jan-2026_10", "12-Jan-2026_10"),
        ("Jan", "Jan 555 0199", "Word1 555 0199"),
        ("müller", "m&#xfc;ller m\\u00FCller", "word1 word1"),
        ("abc", "abc-20260504-120000.log", "word1-20260504-120000.log"),
        ("abc", "abc 0f3abc99-11d2-4f7a-8e21-5d6c7b8a9f00", "word1 0f3abc99-11d2-4f7a-8e21-5d6c7b8a9f00"),
        ("abc", "ocf:abc:db ocf::abc:db", "ocf:word1:db ocf::word1:db"),
        ("Jan", "Jan  2 10:00:01 Jan ran it on 02/Jan/2026", "Jan  2 10:00:01 Word1 ran it on 02/Jan/2026"),
        ("Sun", "Sun Jan  4 10:00:01 2026: Sun", "Sun Jan  4 10:00:01 2026: Word1"),
        ("amp", '<a b="amp &amp; co"/>', '<a b="word1 &amp; co"/>'),
        ("İzmir", "İzmir İZMİR izmir", "Word1 WORD1 word1"),
        ("müller", "mu\u0308ller m%c3%bcller", "word1 word1"),
        ("o'neil", "o&apos;neil o&#39;neil", "word1 word1"),
        ("epoch", '<cib epoch="1" x="epoch"/>', '<cib epoch="1" x="word1"/>'),
    ],
)
def test_a_hidden_word_is_replaced_except_in_common_words_hashes_and_markup(word, text, expected):
    assert Pseudonyms(hidden_words=HiddenWords([word])).pseudonymise(text.encode()).decode() == expected


def test_an_address_with_the_letters_of_a_hidden_word_still_gets_its_pseudonym():
    text = Pseudonyms(hidden_words=HiddenWords(["abb"])).pseudonymise(b"inet6 2a01:4f8:1abb:77::12/64")
    assert b"2a01:4f8" not in text
    assert b"word1" not in text


@pytest.mark.parametrize(
    ("text", "private"),
    [
        ("kernel: IN=eth0 OUT= MAC=3c:52:82:aa:17:01:3c:52:82:aa:17:09:08:00 SRC=192.0.2.1", "aa:17"),
        ("options=rw,domain=SALESAD", "SALESAD"),
        ("mount -o domain=SALESAD,vers=3.0", "SALESAD"),
    ],
)
def test_addresses_in_a_frame_s_header_and_the_domain_of_a_share_are_replaced(text, private):
    assert private not in anonymous(text)


def test_a_mail_address_in_a_url_keeps_its_form():
    assert anonymous("GET /?to=ann.lee%40acme.com&a=1") == "GET /?to=user1%40domain1.example&a=1"


@pytest.mark.parametrize("text", ["-o rw,domain=WORKGROUP", "crush-failure-domain=rack,k=2"])
def test_a_domain_that_names_no_site_stays(text):
    assert anonymous(text) == text


def test_a_description_with_a_trailing_space_is_replaced_in_a_status():
    assert "Acme" not in anonymous('<primitive description="Acme billing "/>\na (lsb:a): Stopped Acme billing ')


@pytest.mark.parametrize("number", ["415.555.0199", "01.23.45.67.89", "123.456.789-09"])
def test_a_number_with_dots_that_is_no_address_can_be_hidden(number):
    assert why_not_hidden(number) is None
