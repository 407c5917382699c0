"""What is said about a unit whose files were not collected."""

from tests.diagnosis.probes.two_units import EXITED, failed_start, first_of, line, opener, result

READ_ONLY = failed_start(
    "ledgerd[7]: cannot create /var/lib/books/db: Read-only file system", EXITED.format("1/FAILURE")
)
WRITABLE = "Filesystem      Size  Used Avail Use% Mounted on\n/dev/sda1 9G 1G 8G 11% /\n\n$ cat /proc/mounts\n/dev/sda1 / ext4 rw 0 0\n"


def finding_text(folder, log, **files):
    finding = first_of(opener(folder)(log, **{"units_txt": "", **files}))
    return "\n".join((finding.title, *(part.sentence for part in finding.wording.parts), *finding.remedy))


def test_on_a_writable_file_system_only_the_sandbox_remains(tmp_path):
    text = finding_text(tmp_path, READ_ONLY, disks_txt=WRITABLE)
    assert "sandbox (ProtectSystem= or the like) makes /var/lib/books read-only" in text
    assert "Set ReadWritePaths=/var/lib/books for" in text


def test_without_the_mounts_the_sandbox_is_an_open_question(tmp_path):
    assert "The files have neither the unit's settings nor the mounts." in finding_text(tmp_path, READ_ONLY)


def test_a_setting_is_taken_from_the_properties(tmp_path):
    properties = "# ha-report: units\nId=books.service\nLoadState=loaded\nProtectSystem=strict\n"
    assert "On node02, books.service has ProtectSystem=strict." in finding_text(
        tmp_path, READ_ONLY, units_txt=properties
    )


def test_a_start_that_waited_for_another_unit_is_reported_with_its_time(tmp_path):
    log = line(28, "systemd[1]: Starting index.service - Index...") + result(30, "start", "not running (inactive)")
    log += line(33, "systemd[1]: Starting books.service - Cluster Controlled books...")
    assert "systemd began to start it at 02:05:33." in finding_text(tmp_path, log)


def test_a_unit_that_only_started_at_the_same_time_is_not_made_a_dependency(tmp_path):
    log = line(28, "systemd[1]: Starting tidy.service - Tidy...") + result(30, "start", "not running (inactive)")
    text = finding_text(tmp_path, log)
    assert "Have the units in After= of books.service running before books starts" in text
    assert "Have tidy.service" not in text
