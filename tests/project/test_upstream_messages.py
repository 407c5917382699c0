"""tools/upstream_messages.py notices a message that upstream has reworded."""

import re
import subprocess
import sys

import pytest

from tests.support.paths import ROOT

pytestmark = pytest.mark.long
KNOWN = 'ha_log(LOG_ERR, "Current node [%s] not in "\n    "configuration!", name);\n'


def check(clone, *arguments):
    command = [sys.executable, ROOT / "tools/upstream_messages.py", clone, *arguments]
    return subprocess.run(command, check=False, capture_output=True, text=True)


def after_change(clone, source, known=KNOWN, option="--new"):
    git = ["git", "-C", clone, "-c", "user.name=test", "-c", "user.email=test@example.com"]
    subprocess.run([*git, "init", "--quiet"], check=True)
    for text in (known, source):
        (clone / "config.c").write_text(text)
        subprocess.run([*git, "add", "."], check=True)
        subprocess.run([*git, "commit", "--quiet", "--message", "change"], check=True)
    return check(clone, "HEAD~1", option)


def test_a_reworded_message_is_shown_with_its_successor(tmp_path):
    result = after_change(tmp_path, KNOWN.replace("not in", "is not in the"))
    assert result.returncode == 1
    assert "symptom heartbeat-node-not-configured: reworded" in result.stdout
    assert "+ Current node [%s] is not in the configuration!" in result.stdout


def test_a_change_that_the_pattern_allows_is_not_reported(tmp_path):
    result = after_change(tmp_path, KNOWN.replace("!", " file %s"))
    assert (result.returncode, result.stdout) == (0, "")


def test_a_removed_message_and_a_new_warning_are_listed(tmp_path):
    result = after_change(tmp_path, 'crm_warn("The moon is full");\ncrm_debug("The sun is up");\n')
    assert result.returncode == 0
    assert "heartbeat-node-not-configured: gone" in result.stdout
    assert "new: The moon is full" in result.stdout
    assert "sun" not in result.stdout


def test_the_releases_of_a_message_that_a_rule_needs_are_listed(tmp_path):
    known = 'ocf_exit_reason "Couldn\'t unmount $SUB; trying cleanup with $sig"\n'
    kept = "ocf_log info Trying to unmount $SUB\n"
    result = after_change(tmp_path, kept, known + kept, "--releases")
    assert result.returncode == 1
    assert re.search(r"code \S+/busy_mounts.py:\d+: gone\n  HEAD~1: Couldn't unmount", result.stdout)
    assert re.search(r"code \S+/busy_mounts.py:\d+: current\n  HEAD~1 to HEAD: Trying to unmount", result.stdout)


def test_a_missing_clone_gets_one_line(tmp_path):
    result = check(tmp_path / "absent", "v1")
    assert (result.returncode, len(result.stderr.splitlines())) == (2, 1)
