"""A message of several lines is read by its shape, whichever program wrote it."""

import pytest

from ha_report.logs.lines.message_form import clause_of
from ha_report.logs.lines.message_gist import advice_in
from ha_report.logs.reader.continuations import statements_in

JAVA = """\
SEVERE Could not start
java.lang.IllegalStateException: context failed
\tat shop.App.main(App.java:12)
Caused by: java.net.BindException: Address already in use
\tat shop.Net.bind(Net.java:3)
\t... 4 more"""
PYTHON = """\
Traceback (most recent call last):
  File "/opt/shop/app", line 3, in <module>
    raise_if_missing(settings)
    ^^^^^^^^^^^^^^^^
shop.Unlicensed: no seat is left"""
RUBY = """\
app.rb:9:in `rescue in boot': boot failed (RuntimeError)
\tfrom app.rb:7:in `boot'
app.rb:2:in `read': No such file or directory - /etc/shop.yml (Errno::ENOENT)
\tfrom app.rb:8:in `boot'"""
GO = """\
panic: open /etc/shop.toml: permission denied
goroutine 1 [running]:
\t/src/main.go:12 +0x1d"""


def messages(text):
    return list(statements_in([(line, line) for line in text.split("\n")]))


@pytest.mark.parametrize(
    ("trace", "words"),
    [
        (JAVA, "BindException: Address already in use"),
        (PYTHON, "shop.Unlicensed: no seat is left"),
        (RUBY, "No such file or directory - /etc/shop.yml (Errno::ENOENT)"),
        (GO, "panic: open /etc/shop.toml: permission denied"),
    ],
)
def test_a_stack_trace_is_one_message_with_its_innermost_exception(trace, words):
    assert [each.words for each in messages(f"{trace}\nexiting")] == [words, "exiting"]


def test_detail_belongs_to_the_error_and_the_hint_is_kept_apart():
    (message,) = messages("FATAL: bad key\nDETAIL: It has mode 644.\nHINT: Set it to 600.")
    assert (message.words, message.hint) == ("bad key: It has mode 644", "Set it to 600")


def test_lines_that_are_all_indented_stay_apart():
    assert len(messages("  volume a is active\n  volume b is missing")) == 2


def test_a_long_message_keeps_its_end():
    assert clause_of("cannot load " + "very " * 100 + "long: wrong password").endswith("long: wrong password")


@pytest.mark.parametrize(
    ("message", "advice"),
    [
        ("No index. Run 'shop -i' to create it.", "Run 'shop -i' to create it"),
        ("Spool is locked. If the process is gone, delete /srv/a.lock", "If the process is gone, delete /srv/a.lock"),
        ("Unknown option. Try 'shop --help' for more information.", None),
        ("cannot create /srv/a: use of closed file", None),
    ],
)
def test_only_a_sentence_that_says_what_to_do_is_advice(message, advice):
    assert advice_in(message) == advice


@pytest.mark.parametrize(
    ("logged", "quoted"),
    [
        ("2026/12/28 11:57:59| bad key", "bad key"),
        ("ann@shop FATAL:  no such role", "no such role"),
        ("relay[55] E connect(6): refused", "connect(6): refused"),
        ("Fatal error: bad flag. See 'shop --help'", "bad flag"),
        ("no A.pm (searched: /a /b /c /d /e) at line 7", "no A.pm (searched: …) at line 7"),
    ],
)
def test_a_quotation_keeps_its_reason_without_time_level_and_boilerplate(logged, quoted):
    assert clause_of(logged) == quoted
