"""From sar to the clues, the DataFrame and the charts."""

import lzma
import shutil
from pathlib import Path

import pytest
from click.testing import CliRunner

import ha_report
from ha_report.cluster.model.metrics import Metric
from ha_report.commands.main import main
from ha_report.common.times import SECOND
from ha_report.evidence.measures import Comparison

pytestmark = pytest.mark.bulk

TIMEOUT = (
    "2026-05-04T10:55:00+09:00 red pacemaker-controld[9]:  error: Result of monitor operation for db on red:"
    " Timed Out after 20s (Resource agent did not complete within 20s)\n"
)
LOSS = "2026-05-04T11:03:00+09:00 blue pacemaker-controld[9]:  notice: Node red state is now lost\n"
SPIKE = (4, 4, 5, 4, 4, 900)


def sar(values=SPIKE, header="DEV await", device="vdb", host="red.example.org"):
    rows = [f"{10 + step // 6}:{step % 6}0:00  {device} {value}" for step, value in enumerate(values, 1)]
    return "\n".join([f"Linux 6.1.0 ({host}) \t2026-05-04", "", f"10:00:00  {header}", *rows, ""])


def run(folder, text, *arguments, log=TIMEOUT):
    (folder / "messages").write_text(log)
    (folder / "load.txt").write_text(text)
    result = CliRunner().invoke(main, [*map(str, arguments or ["show"]), str(folder)], catch_exceptions=False)
    return " ".join(result.stdout.split())


@pytest.mark.parametrize("log", [TIMEOUT, LOSS])
def test_an_unusual_mean_is_shown_with_its_interval(tmp_path, log):
    printed = run(tmp_path, sar(), log=log)
    assert "red's disk latency (vdb) averaged 900 ms from 10:50:00 to 11:00:00 (usually 4 ms)" in printed


def test_a_single_reading_is_shown_with_its_time(tmp_path):
    assert "red's load was 900 at 11:00:00 (usually 4)" in run(tmp_path, sar(header="ldavg-1", device=""))


@pytest.mark.parametrize("values", [(800,) * 5 + (900,), (1,) * 5 + (20,), (4, 900, 4, 4, 4, 4)])
def test_a_usual_or_harmless_or_earlier_value_is_no_clue_and_rules_nothing_out(tmp_path, values):
    printed = run(tmp_path, sar(values))
    assert "latency" not in printed
    assert "averages over 10 min can hide a short stall" in printed


@pytest.mark.parametrize("text", [sar(host="blue"), sar().replace("05-04", "05-03")])
def test_samples_of_another_node_or_day_are_ignored(tmp_path, text):
    assert "average" not in run(tmp_path, text)


def test_the_page_draws_the_spike_at_the_trouble_and_escapes_the_device(tmp_path):
    run(tmp_path, sar(device="<u>"), "analyze", "-o", tmp_path / "out")
    charts = (tmp_path / "out/index.html").read_text().partition('id="metrics"')[2].partition("</section>")[0]
    assert "M199 40v-40h41" in charts
    assert 'x1="219"' in charts
    assert "&lt;u&gt;" in charts


@pytest.mark.parametrize(
    "files",
    [
        {"sos_commands/sar/sar04": sar(), "var/log/sa/sar04": sar(), "var/log/messages": TIMEOUT},
        {"basic-environment.txt": "Linux red 6.1\n", "sar/sar20260504.xz": sar(), "messages.txt": TIMEOUT},
        {"red/sar.txt": f"# ha-report: sar\n==> /var/log/sa/sa04\n{sar()}", "red/messages": TIMEOUT},
    ],
)
def test_the_frame_has_each_sample_of_an_archive_once(tmp_path, files):
    for name, text in files.items():
        path = tmp_path / "in" / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(lzma.compress(text.encode()) if name.endswith(".xz") else text.encode())
    frame = ha_report.load(shutil.make_archive(tmp_path / "bundle", "gztar", tmp_path, "in")).metrics
    assert tuple(frame["value"]) == SPIKE
    assert frame.loc[0, ["node", "measure", "device", "unit"]].tolist() == ["red", "disk_wait", "vdb", "ms"]
    assert frame.loc[0, "from"].isoformat() == "2026-05-04T01:00:00+00:00"


def test_without_samples_the_frame_is_empty(tmp_path):
    (tmp_path / "messages").write_text(TIMEOUT)
    assert ha_report.load(tmp_path).metrics["value"].empty


def test_the_samples_of_the_recorder_are_charted_but_a_blip_is_no_clue(tmp_path):
    sample = Path(ha_report.__file__).parent / "demo/timeout"
    assert ha_report.load(sample).metrics.query("node == 'node01' and measure == 'steal'")["value"].max() > 5
    CliRunner().invoke(main, ["analyze", str(sample), "-o", str(tmp_path / "out")], catch_exceptions=False)
    assert "CPU steal<br>" in (tmp_path / "out/index.html").read_text()
    assert "CPU steal" not in (tmp_path / "out/report.json").read_text()


@pytest.mark.parametrize(("last_busy", "is_clue"), [(40, False), (58, True)])
def test_a_strain_that_had_passed_while_the_node_still_answered_is_no_clue(last_busy, is_clue):
    samples = [
        Metric("red", "cpu_pressure", None, (end - 2) * SECOND, end * SECOND, 100 if end <= last_busy else 10, "f", end)
        for end in range(30, 62, 2)
    ]
    comparison = Comparison(samples, samples, samples[0], usual=20)
    assert comparison.is_unusual
    assert comparison.had_passed(56 * SECOND) is not is_clue
