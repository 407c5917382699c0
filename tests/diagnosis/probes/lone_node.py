"""A failed start on a node that has no peer to compare it with."""

from ha_report.results.step import commands_in
from tests.diagnosis.advice.safe_commands import harms_of
from tests.support.cluster_data import diagnosed
from tests.support.excerpts import agent, result

CLERK = "# ha-report: accounts\nclerk\tuid=9(clerk) gid=9(clerk) groups=9(clerk)\n"


def failure(folder, kind, said, files, earlier=""):
    name, _, parameters = kind.partition(" ")
    answer = "6 (not configured)" if "mounted under" in said else "1 (unknown error)"
    (folder / "red").mkdir()
    (folder / "red" / "messages").write_text(
        earlier
        + agent(60, f"ERROR: {said}", program=name)
        + result(60, "start", 1).replace("1 (unknown error)", answer)
    )
    configuration = (
        f"node 1: red\nprimitive web ocf:heartbeat:{name} params {parameters}\nproperty stonith-enabled=true\n"
    )
    for file, text in {"crm_configure": configuration, **files}.items():
        (folder / "red" / f"{file}.txt").write_text(text)
    finding = diagnosed(folder)[0]
    assert list(harms_of(finding)) == []
    return finding


def changes(finding):
    return [each.text for each in commands_in(finding.steps) if not (each.action.only_reads or each.action.resumes)]
