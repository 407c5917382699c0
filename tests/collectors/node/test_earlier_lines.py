"""The lines around a failure are kept, however much the service has logged since."""

import gzip
import subprocess

import pytest

from collectors.node.program import CollectionScope, assemble_program

pytestmark = pytest.mark.bulk

NOON = 1709640000  # 2024-03-05 12:00 UTC
FAILURE = "2024-03-05T09:30:10Z red pacemaker-attrd[7]: notice: Setting last-failure-db#start_0[blue]: (unset) -> 1"


@pytest.mark.parametrize("shell", ["dash", "bash"])
@pytest.mark.parametrize("day", ["2024-03-05  ", "2024/03/05 0", "7:M 05 Mar 2024 0"])
def test_lines_near_a_failure_are_kept_from_a_log_and_its_rotated_file(tmp_path, shell, day):
    log = tmp_path / "db.log"
    (tmp_path / "db.log.1.gz").write_bytes(gzip.compress(f"{day}9:10:00 early\n{day}9:29:00 cause\n".encode()))
    log.write_text(f"{day}9:30:05 effect\n" + f"{day}9:50:00 later\n" * 300)
    code = f"latest_cluster_messages() {{ echo '{FAILURE}'; }}; newest_logs {log}"
    script = assemble_program(CollectionScope(0, NOON, NOON), {}, []).replace("\nmain\n", f"\n{code}\n")
    output = subprocess.run([shell, "-s"], input=script, capture_output=True, text=True, check=False).stdout
    assert [row.split()[-1] for row in output.splitlines() if day in row] == ["cause", "effect", *["later"] * 200]


@pytest.mark.parametrize("shell", ["dash", "bash"])
@pytest.mark.parametrize(("target", "kept"), [("old.log.1", ["linked"]), ("auth.log.1", []), ("../old.log.1", [])])
def test_the_rotated_files_of_a_named_log_are_searched_if_they_are_logs_of_a_service(tmp_path, shell, target, kept):
    folder, day = tmp_path / "log", "2024-03-05 "
    folder.mkdir()
    (folder / "db.err").write_text(f"{day}09:50:00 later\n")
    (folder / "db.err-20240305.gz").write_bytes(gzip.compress(f"{day}09:10:00 early\n{day}09:29:00 cause\n".encode()))
    (folder / target).write_text(f"{day}09:30:00 linked\n")
    (folder / "db.err.1").symlink_to(target)
    code = f"latest_cluster_messages() {{ echo '{FAILURE}'; }}; logs_of_other_nodes {folder}/db.err"
    script = assemble_program(CollectionScope(0, NOON, NOON), {}, []).replace("/var/log", str(folder))
    script = script.replace("\nmain\n", f"\n{code}\n")
    output = subprocess.run([shell, "-s"], input=script, capture_output=True, text=True, check=False).stdout
    assert sorted(row.split()[-1] for row in output.splitlines() if day in row) == ["cause", "later", *kept]
