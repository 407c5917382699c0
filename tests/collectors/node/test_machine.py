"""Units, boots, crashes, denials, load and jobs, as the shell on a node prints them; tests/lab asks a real systemd."""

import os
import shutil
import subprocess
import time
from pathlib import Path

import pytest

from tests.collectors.collecting import ALL_SHELLS, ALL_SHELLS_IN_CI
from tests.collectors.node.fake_node import ago, facts

pytestmark = pytest.mark.bulk

SADC = next(Path("/usr").glob("lib*/s*/sadc"), None)


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_a_unit_file_loses_its_comments_and_the_values_of_its_environment(node, shell):
    unit = node.write(
        "a.service",
        '# Environment=OLD=one\n[Service]\n Environment = "A=two" \\\n# c\n  B=three\nEnvironmentFile=/e\nSetCredential=k:four',
    )
    said = node.sh(f"without_environment <{unit}", shell)
    assert said == "[Service]\nEnvironment=...\nEnvironmentFile=/e\nSetCredential=...\n"


@pytest.mark.parametrize("between", [" ", "—"])  # since systemd 251, and before
def test_a_boot_ended_in_the_window_if_the_time_until_the_next_one_touches_it(node, between):
    spans = {"a0": (9000, 8000), "a1": (7000, 4000), "a2": (3000, 2000), "a3": (1000, 1)}
    form = "%a %Y-%m-%d %H:%M:%S UTC"
    rows = (f"-1 {name} {ago(first, form)}{between}{ago(last, form)}\n" for name, (first, last) in spans.items())
    node.write("work/boots", "IDX BOOT ID FIRST ENTRY LAST ENTRY\n" + "".join(rows))
    assert node.sh("boots_that_ended").split() == ["a1", "a2"]


@pytest.mark.parametrize(
    ("command", "name"),
    [
        ("crash_messages", "var/crash/{}/vmcore-dmesg.txt"),
        ("crash_messages", "var/crash/{}/dmesg.202611230201"),
        ("pstore_messages", "sys/fs/pstore/dmesg-efi-{}"),
        ("pstore_messages", "var/lib/systemd/pstore/{}/001/dmesg.txt"),
    ],
)
def test_the_end_of_a_crash_is_collected_unless_it_is_older_than_the_window(node, command, name):
    os.utime(node.write(name.format(1), "old\n"), (1e9, 1e9))
    node.write(name.format(2), "line\n" * 50_000 + "Kernel panic\n")
    said = node.sh(command)
    assert f"==> /{name.format(2)}\n" in said
    assert said.rstrip().endswith("Kernel panic")
    assert "old" not in said
    assert len(said) < 66_000


@pytest.mark.parametrize("shell", ALL_SHELLS)
def test_only_the_denials_of_the_window_are_taken_from_the_audit_log(node, shell):
    now = int(time.time())
    denial = 'type=AVC msg=audit({}.120:77): avc:  denied  {{ write }} for  pid=811 name="{}"\n'
    node.write("var/log/audit/audit.log.1", denial.format(now - 9000, "old") + denial.format(now - 90, "rotated"))
    typed = f'type=EXECVE msg=audit({now}.1:1): a0="grep" a1="avc: denied" a2="typed"\n'
    node.write("var/log/audit/audit.log", typed + f'type=AVC msg=audit({now}.001:9): apparmor="DENIED" name="new"\n')
    os.utime(node.root / "var/log/audit/audit.log.1", (now - 60, now - 60))
    said = node.sh("denials | titled denials", shell)
    assert [(row.time_us // 1000, row.text.split('"')[-2]) for row in facts(said).denials] == [
        ((now - 90) * 1000 + 120, "rotated"),
        (now * 1000 + 1, "new"),
    ]
    assert "typed" not in said


def test_the_mode_of_selinux_is_read_without_its_tools(node):
    node.write("sys/fs/selinux/enforce", "0")
    assert facts(node.sh("security_modes | titled security")).security_modes[0][:2] == ("SELinux", "permissive")


@pytest.mark.parametrize(
    ("command", "kept"),
    [
        ("   cd / && run-parts --report /etc/cron.hourly", "cd / && run-parts ... /etc/cron.hourly"),
        ("PGPASSWORD=hunter pg_dump -U shop hunter > /srv/dump", "... pg_dump ... /srv/dump"),
        ("curl -d 'a ; hunter' https://hunter@example.org/", "curl ..."),
    ],
)
@pytest.mark.parametrize("shell", ALL_SHELLS_IN_CI)
def test_a_cron_job_in_the_window_keeps_its_programs_and_paths(node, command, kept, shell):
    heads = [f"{ago(seconds, '%b %d %H:%M:%S')} node01 CROND[7]: (root) CMD" for seconds in (9000, 60)]
    node.write("var/log/cron", "".join(f"{head} ({command})\n" for head in heads) + f"{heads[1]}OUT (hunter)\n")
    assert node.sh("jobs_that_ran", shell) == f"{heads[1]} ({kept})\n"


@pytest.mark.skipif(not (SADC and shutil.which("sar")), reason="needs sysstat")
def test_sar_prints_the_samples_of_the_window_but_no_file_of_an_earlier_month(node):
    day = node.root / f"var/log/sa/sa{time.strftime('%d', time.gmtime())}"
    day.parent.mkdir()
    subprocess.run([SADC, "-S", "DISK", "1", "2", day], check=True, env={"TZ": "UTC"})
    said = node.sh("sar_reports")
    assert all(column in said for column in ("%iowait", "ldavg-1", "kbmemfree", "await", "rxerr/s"))
    assert ("%sio" in said) == Path("/proc/pressure/io").exists()
    os.utime(day, (time.time() - 28 * 86400,) * 2)
    assert node.sh("sar_reports") == ""


@pytest.mark.parametrize("shell", ALL_SHELLS)
@pytest.mark.parametrize(("user_id", "last_option"), [(0, "--list-boots"), (1000, "--system")])
def test_boots_are_not_taken_from_the_journal_of_a_user_alone(node, shell, user_id, last_option):
    said = node.sh(f'journalctl() {{ echo "$@"; }}; own_id={user_id}; journal_boots', shell)
    assert said.split()[-1] == last_option
