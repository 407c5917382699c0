"""A labelled secret goes even if it has several words, reads like something else, or is one of very many."""

import io
from collections import Counter

import pytest

from collectors.redaction import repeated_values
from collectors.redaction.mask_file import Redactor
from collectors.redaction.pseudonyms import Pseudonyms
from ha_report.commands.collect import collect
from ha_report.masking.site_patterns import secret_patterns
from tests.support.each_row import for_each

HEAD = "2026-05-04T10:00:00+00:00 node01 app[7]: "


@for_each(
    [
        "cannot open the volume with passphrase: «seven green bottles dancing»",
        "error output [ using passphrase: «quince haddock trombone» ]",
        'description="the passphrase is «wombat tapestry crumpet»">',
        "opened with passphrase=«quince haddock» slot=2",
        "PASSPHRASE=«quince» borg create",
        "login failed with password=«/opt/tansy/rue»",
        "vault password: «not for marigolds»",
        "the new password is «marigold»",
        "password: «correct wombat staple»",
        "password: «Kx7pQ2z» rejected",
        "the password of hacluster is «Kx7.pQ2z», as before",
        "the password for the backup user on node01 is «manager»",
        "the password of hacluster is now '«open the door»'",
        "the password for ann is «blue river 42» until Monday",
        "the PIN of the card is «4711».",
        "the API token for the exporter was «Kx7pQ2z»",
        "changed the password of ann to «Spring»",
        "new password for ann: «backup-2026»",
        "«backup-2026» is the new password",
        "das Passwort für ann lautet «Sommer»",
        "the passphrase is «open the main gate», says ann",
        "login with password «monitor» failed",
        "the password of hacluster is «dragonfly»",
        "the password for root is «crystal»",
        "the password for root is «casey1984»",
        "the password for root is «42»",
        "the password for root is case sensitive",
        "the password for root is 8 characters long",
        "the password for root is currently disabled",
        "login with password authentication failed",
        "the password of ann is about to expire",
        "Password for user ann was changed by root",
        "the password for ann is stored in /etc/shop/ann",
        "enter the password to continue",
        "[sudo] password for ann: Sorry, try again.",
        "the token of node01 is 3000",
        "Failed to initialize credentials: Cannot contact any KDC for realm",
        "Failed to initialize credentials: «Kx7pQ2z»",
        "the password is expired",
        "the passphrase is too short",
        "reading the passphrase: No such file or directory",
        "bad password: access denied for ann",
        "password_file=/etc/fence/ipmi",
        "cp /etc/passwd /root/copy",
    ]
)
def test_a_labelled_secret_is_masked_to_its_end(row):
    before, _, rest = row.partition("«")
    expected = before + "******" + rest.partition("»")[2] if rest else row
    assert Redactor().mask_text(HEAD + row.replace("«", "").replace("»", "")) == HEAD + expected


def test_a_path_that_was_given_as_a_password_stays_elsewhere():
    assert Redactor().mask_text("password=/etc/ipmi/key\ncat /etc/ipmi/key") == "password=******\ncat /etc/ipmi/key"


def test_a_secret_is_masked_without_its_label_however_many_came_before(monkeypatch):
    monkeypatch.setattr(repeated_values, "MAX_VALUES", 3)
    redactor = Redactor()
    redactor.learn("log", b"".join(b"app: password=Kx7pQ%dz\n" % number for number in range(9)))
    assert redactor.mask_text("sent Kx7pQ8z") == "sent ******"


def test_blanks_separate_patterns():
    redactor = Redactor(secret_patterns(("alpha.* beta.*", "gam[ m]ma")))
    assert redactor.mask_text("alphacode=a1 betacode=b2 gammma=c3") == "alphacode=****** betacode=****** gammma=******"


def test_blanks_separate_extra_logs_only_before_a_slash():
    context = collect.make_context("collect", ["-E", "/var/log/a.log /var/log/my app.log"])
    assert context.params["extra_logs"] == ("/var/log/a.log", "/var/log/my app.log")


@pytest.mark.parametrize(
    ("name", "stays"),
    [
        ("FILES.TERVOLA.COM", False),
        ("Mail.Wexcombe.Com", False),
        ("AD.TERVOLA.DE", False),
        ("BETAFIRM.DE", False),
        ("www.BETAFIRM.DE", False),
        ("Betafirm.De", False),
        ("BETAFIRM.CO.JP", False),
        ("System.Net", True),
        ("README.DE", True),
        ("System.IO", True),
        ("TOTEM.NO", True),
    ],
)
def test_a_domain_is_replaced_in_any_case(name, stays):
    pseudonyms, text = Pseudonyms(), f"cannot use {name} now".encode()
    pseudonyms.learn_anywhere(text)
    assert (name.removesuffix(".JP").split(".")[-2].encode() in pseudonyms.pseudonymise(text)) == stays


@pytest.mark.parametrize("encoding", ["utf-8", "shift_jis", "euc_jp", "iso2022_jp_ext"])
@pytest.mark.parametrize(
    "sentence",
    [
        "パスワード: {}",
        "ann のパスワードは「{}」です",
        "パスワードは{}です",
        "ﾊﾟｽﾜｰﾄﾞ={}",
        "暗証番号を {} に変更",
        "パスワードは無効です",
    ],
)
def test_a_japanese_label_counts_in_each_encoding_whatever_the_other_lines_are_in(encoding, sentence):
    def log(secret):
        return f"{HEAD}許可がありません\n".encode() + f"{HEAD}{sentence.format(secret)}\n".encode(encoding)

    assert b"".join(Redactor().first_pass("messages", io.BytesIO(log("Kx7#pQ2z")).read, Counter())) == log("******")
