"""sar's text as people pass it on, and sysstat's other outputs."""

import pytest
from click.testing import CliRunner

from ha_report.cluster.nodes.metric_series import all_metrics
from ha_report.commands.main import main
from parsers import documents
from tests.support.cluster_data import data_of

LOG = "2026-05-04T10:15:00+00:00 red pacemaker-controld[950]:  notice: Result of start operation for web on red: ok\n"
SAR = """\
Linux 6.1.0 (red) \t2026-05-04 \t_x86_64_\t(2 CPU)

10:00:00        CPU     %user     %nice   %system   %iowait    %steal     %idle
10:10:00        all      3.00      0.00      1.00      6.00      0.00     90.00
10:20:00        all      3.00      0.00      1.00     46.00      0.00     50.00
Average:        all      3.00      0.00      1.00     26.00      0.00     70.00

10:00:00     pswpin/s pswpout/s
10:10:00         0.00      1.00
10:20:00         0.00     80.00
Average:         0.00     40.50
"""
PASTES = {
    "plain": SAR,
    "between prompts": f"[root@red ~]# sar -u -W\n{SAR}[root@red ~]# \n",
    "in a code block": f"```\nred:~ # sar -u -W\n{SAR}```\n",
    "quoted": "".join(f"> {line}\n" for line in SAR.splitlines()),
    "padded": "".join(f"{line:120}\n" for line in SAR.splitlines()),
    "without empty lines": SAR.replace("\n\n", "\n"),
}


@pytest.fixture
def folder(tmp_path):
    (tmp_path / "messages").write_text(LOG)
    (tmp_path / "sar.txt").write_text(SAR)
    return tmp_path


def show(*paths):
    return CliRunner().invoke(main, ["show", *map(str, paths)])


@pytest.mark.parametrize("name", PASTES)
def test_a_paste_has_all_samples(folder, name):
    (folder / "sar.txt").write_text(PASTES[name])
    with data_of(folder) as data:
        samples = [sample for sample in all_metrics(data) if sample.measure in ("iowait", "swap_out")]
    assert sorted(sample.value for sample in samples) == [1, 6, 46, 80]


def test_sar_as_a_separate_source_is_no_problem_beside_a_log(folder):
    result = show(folder / "messages", folder / "sar.txt")
    assert (result.exit_code, result.stderr) == (0, "")


def test_sar_alone_is_said_to_need_the_files_of_its_cluster(folder):
    result = show(folder / "sar.txt")
    assert result.exit_code == 1
    assert "only together with the files of its cluster" in result.stderr


def test_a_file_beyond_the_limit_is_said_to_be_read_in_part(folder, monkeypatch):
    monkeypatch.setattr(documents, "MAX_DOCUMENT_BYTES", 1 << 20)
    (folder / "sar.txt").write_text(SAR * 3000)
    result = show(folder)
    assert result.exit_code == 3
    assert "it has over 1 MB" in result.stderr


@pytest.mark.parametrize(
    "content",
    [
        b"\x96\xd5\x75\x21\x0c\x06\x01\x00" + bytes(400),
        b"# hostname;interval;timestamp;CPU;%user\nred;600;2026-05-04 10:10:00 UTC;-1;3.00\n",
        b"red\t600\t2026-05-04 10:10:00 UTC\tall\t%user\t3.00\n",
        b"10:10:00 UTC; CPU; -1; %user; 78238; 78338;\n",
        b'{"sysstat": {\n\t"hosts": [\n\t\t{"nodename": "red", "file-date": "2026-05-04"}]}}\n',
        b'<?xml version="1.0" encoding="UTF-8"?>\n<!DOCTYPE sysstat PUBLIC "DTD" "x.dtd">\n<sysstat></sysstat>\n',
    ],
)
def test_another_output_of_sysstat_gets_the_command_that_converts_it(folder, content):
    (folder / "sa04").write_bytes(content)
    result = show(folder / "messages", folder / "sa04")
    assert result.exit_code == 3
    assert "sar -A -t -f" in result.stderr
