"""The checksums that configuration management logs for the files that it writes.

They are unsalted, and a bundle may have the rest of such a file, so anyone could test guesses at its masked password.
"""

from collectors.redaction.patterns.model import SecretPattern

_NAME = "checksum of a file"
_SUM = rb"(?P<a>[0-9a-f]{16,128})(?![0-9A-Za-z])"  # or its start, in a line that was cut off
_ANSIBLE = tuple(name + sign for name in (b"checksum", b"md5sum") for sign in (b"=", b'"', b"'", b'\\"'))
_PUPPET = (b"{md5}", b"{sha1}", b"{sha224}", b"{sha256}", b"{sha384}", b"{sha512}", b" with sum ")

FILE_CHECKSUMS = (
    SecretPattern(
        _NAME, _ANSIBLE, rb"""\w+(?:=|\\?["']: ?u?\\?["'])(?:\w{3,6}:)?""" + _SUM,
        "ansible-copy: Invoked with dest=/etc/shop.ini checksum=«5e01c29a0b44d17c3e2f585e01c29a0b44d17c3e» force=True",
        masks_everywhere=False,
    ),
    SecretPattern(
        _NAME, _PUPPET, rb"(?:\{\w+\}| with sum )" + _SUM,
        "puppet-agent[7]: (File[/etc/shop.ini]/ensure) defined content as '{md5}«5e01c29a0b44d17c3e2f585e01c29a0b»'",
        masks_everywhere=False,
    ),
)  # fmt: skip
