"""A CIB is masked without parsing it only where that gives the same, and is searched once."""

from collections import Counter

import pytest

from collectors.redaction.detect import Secret
from collectors.redaction.mask_file import Redactor
from collectors.redaction.structure.documents import mask_document


@pytest.mark.parametrize(
    ("value", "secret", "masked"),
    [
        (b"user:quince", b"quince", b"user:******"),
        (b"a&amp;quince", b"mp;quince", b"a******"),
        (b"quince", b'quince"/>', b"******"),
        (b"quince", b'value="quince', b"******"),
    ],
    ids=["plain", "in an escape", "beyond the value", "before the value"],
)
def test_a_mask_keeps_the_markup_of_a_cib(value, secret, masked):
    cib = b'<cib epoch="1"><nvpair value="%b"/></cib>'
    text = cib % value
    begin = text.index(secret)
    found = Secret(begin, begin + len(secret), "password", masks_everywhere=True, context_begin=begin)
    assert mask_document("cib.xml", text, [found], Counter()) == (cib % masked, False)


def test_each_cib_is_masked_by_its_own_secrets():
    redactor = Redactor()
    cibs = [b'<cib a="1"><nvpair name="%b" value="quince"/></cib>' % name for name in (b"port", b"passwd", b"passwd")]
    assert [len(redactor.find_and_remember(cib)) for cib in cibs] == [0, 1, 1]
