"""Raw lines are masked in bulk, and each stays in its place."""

from collectors.redaction.pseudonyms import Pseudonyms
from ha_report.masking.mask import Mask

BODY = "MIIEpAIBAAKCAQEA7bq3Zk2Lw9sBv4TnEo0Rg5Yh8Um1x9Jq7dPZk2Lw9sBv4TnE"


def test_a_secret_is_masked_before_and_after_the_line_that_names_it():
    lines = ["shop: got Zq81madeup", "", "shop: password=Zq81madeup", "shop: ready", "shop: Zq81madeup is wrong"]
    assert Mask().lines(lines) == [line.replace("Zq81madeup", "******") for line in lines]
    assert Mask(secrets=False).lines(lines) == lines


def test_a_private_key_keeps_its_lines():
    lines = ["-----BEGIN RSA PRIVATE KEY-----", BODY, "q9Jx", "-----END RSA PRIVATE KEY-----", "ready"]
    assert Mask().lines(lines) == [lines[0], "******", "******", *lines[3:]]


def test_names_and_certificates_are_replaced():
    pseudonyms = Pseudonyms()
    pseudonyms.learn_host(b"kyoto")
    lines = ["-----BEGIN CERTIFICATE-----", BODY, BODY, "-----END CERTIFICATE-----", "kyoto is ready"]
    assert Mask(pseudonyms=pseudonyms).lines(lines) == [lines[0], "******", "******", lines[3], "host1 is ready"]


def test_there_may_be_no_lines():
    assert Mask(pseudonyms=Pseudonyms()).lines([]) == []
