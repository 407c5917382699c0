"""What "No such file or directory" means when the file seems to exist."""

import subprocess

import pytest

from tests.diagnosis.causes.two_nodes import examiner, paths
from tests.diagnosis.probes.two_units import failed_start, first_of, line, opener, result, step

FROM_WINDOWS = ("# ha-report: service-config\n==> /etc/tally/tally.conf\nPORT=80\r\nDATA=/srv/tally\r\n\n",) * 2
NO_INDEX = "/usr/local/bin/tally: line 4: /srv/tally{}/index: No such file or directory"
LINKED = "# ha-report: needs\nlink\t-\t/opt/books /opt/books-2\nend\t-\ttests\n"
PUT_BACK = line(40, "sudo[5]:  ann : PWD=/ ; USER=root ; COMMAND=/usr/bin/mv /opt/old /opt/books")


@pytest.mark.parametrize("escape", ["#015", "␍", r"\r"])
def test_a_file_with_windows_line_endings_is_converted(tmp_path, escape):
    finding = examiner(tmp_path)(NO_INDEX.format(escape), service_config=FROM_WINDOWS)
    assert "/etc/tally/tally.conf has Windows line endings" in finding.title
    assert finding.remedy[1].endswith(r"'s/\r*$//' /etc/tally/tally.conf")
    assert not any(text.startswith(("Correct line", "Restore")) for text in finding.remedy)


def test_the_command_removes_only_the_carriage_returns_that_end_lines(tmp_path, tmp_path_factory):
    [command] = examiner(tmp_path)(NO_INDEX.format("#015"), service_config=FROM_WINDOWS).steps[0].commands
    file, copies = tmp_path / "tally.conf", tmp_path_factory.mktemp("copies")
    file.write_bytes(old := b"USER=operator\r\nEND=a\rb\r\r\nDATA=/var\n")
    script = command.text.replace(" /var/tmp/ ", f" {copies} ").replace("/etc/tally", str(tmp_path))
    subprocess.run(["sh", "-c", script], check=True)
    assert file.read_bytes() == b"USER=operator\nEND=a\rb\nDATA=/var\n"
    assert (copies / file.name).read_bytes() == old


def test_a_carriage_return_is_named_without_the_file(tmp_path):
    finding = examiner(tmp_path)(NO_INDEX.format("#015"))
    assert "a carriage return follows /srv/tally" in finding.title
    assert not any(text.startswith(("Correct line", "Restore")) for text in finding.remedy)


@pytest.mark.parametrize("said", [NO_INDEX.format(""), "No such file or directory: /srv/tally#015#012giving up"])
def test_line_endings_that_are_in_no_value_are_not_blamed(tmp_path, said):
    assert "Windows" not in examiner(tmp_path)(said, service_config=FROM_WINDOWS).title


@pytest.mark.parametrize(
    ("later", "files", "is_blamed"),
    [("", {}, True), (PUT_BACK, {}, False), (result(50, "start", "ok"), {}, False), ("", {"needs_txt": LINKED}, False)],
    ids=["untouched", "put back", "started since", "behind a link"],
)
def test_the_interpreter_is_blamed_only_if_the_program_existed_then(tmp_path, later, files, is_blamed):
    log = failed_start(*step("EXEC", 203, "No such file or directory")) + later
    opened = opener(tmp_path)(log, paths_txt=paths("/opt/books/ledgerd -rwxr-xr-x root"), **files)
    assert ("interpreter" in first_of(opened).title) is is_blamed


@pytest.mark.parametrize(
    "said", [r"cannot open /srv/app\reports", r"mount /mnt/a: \\r1\share", "/bin/sh^M: bad interpreter"]
)
def test_no_setting_is_blamed_for_a_backslash_or_for_the_first_line_of_a_script(tmp_path, said):
    assert "a carriage return follows" not in examiner(tmp_path)(f"{said}: No such file or directory").title


@pytest.mark.parametrize(
    ("said", "is_blamed"),
    [("systemd[1]: books.service: Failed to load environment files", False), ("ledgerd[7]: fatal error", True)],
    ids=["systemd", "the service"],
)
def test_an_error_of_systemd_is_not_about_a_file_that_only_the_service_opens(tmp_path, said, is_blamed):
    stamp = "/var/lib/books/started"
    log = failed_start(f"{said}: No such file or directory")
    opened = opener(tmp_path)(log, own=f"Environment=STAMP={stamp} URL=file:{stamp}", paths_txt=paths(stamp))
    (tmp_path / "node01/paths.txt").write_text(paths(f"{stamp} -rw-r--r-- books"))
    assert (stamp in first_of(opened).title) is is_blamed
