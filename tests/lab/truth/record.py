"""One run: a lab comes up, the events of a seed happen while the recorders look on, and a bundle is collected.

actions.txt                      what was done, when, and its status
recording/samples.jsonl          what was really up, from /proc five times a second (recorder.py)
recording/agent.log, fence.log   the calls of the agents, except for good monitors and the systemd unit
recording/views.jsonl            what each node believed (views.py)
recording/crm_mon.xml, cib.xml   the status at the end
recording/chosen.json            what the seed drew
recording/truth.txt              the whole recording, for people
in/bundle.tar.xz                 what `ha-report collect --quick` collected
"""

import json
import os
import shutil
import sys
import tempfile
from pathlib import Path

from tests.lab.truth import histories, node_events, stories
from tests.lab.truth.configuration import configuration
from tests.lab.truth.lab import Lab, LabBroke, execute, read
from tests.lab.truth.plan import HISTORY, draw
from tests.lab.truth.recorder import Recorder
from tests.lab.truth.recording import Recording
from tests.lab.truth.soundness import accidents
from tests.lab.truth.stage import Stage
from tests.lab.truth.summary import summary_of
from tests.lab.truth.views import Views

LAST_WORDS = {"crm_mon.xml": "crm_mon -1 -r -f --output-as=xml", "cib.xml": "cibadmin --query"}


def start_cluster(stage: Stage) -> None:
    plan, lab = stage.plan, stage.lab
    absent = [stage.dice.choice(plan.nodes)] if plan.story == "absent-at-start" else []
    for node in absent:
        lab.run("cluster", node, "enable").check("enabling the cluster")
    present = [node for node in plan.nodes if node not in absent]
    stage.outside(f"start {' '.join(present)}", "start", *present).check("the start of the cluster")
    has_dc = "until cibadmin --query | grep -q dc-uuid; do sleep .5; done"
    lab.on(present[0], has_dc, timeout_s=60).check("the election")
    load = "cibadmin --modify --allow-create --scope configuration --xml-pipe"
    stage.do("configure", lambda: lab.on(present[0], load, stdin=configuration(plan))).check("cibadmin")
    stage.await_bystanders()
    if not stage.until(lambda: all(map(stage.recorder.having, plan.services)), 60):
        raise LabBroke("the services did not start")
    if not absent and " reboot " in read(lab.shared / "fence.log"):
        raise LabBroke("a node was fenced at the start")
    stage.settle(quiet_s=3)


def collect(stage: Stage, folder: Path) -> None:
    """Collect a bundle as the cluster's owner would, who first sees to it that a node can be reached."""

    def reachable() -> list[str]:
        return [n for n in stage.recorder.having("ssh", "link") if n in stage.plan.nodes and n not in stage.left_out]

    if not stage.until(reachable, 5):
        spare = next(node for node in stage.plan.nodes if node not in stage.left_out)
        node_events.power_on(stage, spare)
        node_events.heal(stage, spare, "link")
        stage.until(reachable, 20)
    if not reachable():
        raise LabBroke("no node can be reached")
    node = stage.dice.choice(reachable())
    wanted = " ".join(machine for machine in stage.plan.machines if machine not in stage.left_out)
    with tempfile.TemporaryDirectory() as scratch:
        command = [sys.executable, "-m", "ha_report", "collect", "--quick", "--no-report", "--nodes", wanted]
        command += ["--ssh-config", str(stage.lab.directory / "ssh_config"), f"{scratch}/bundle"]
        result = stage.do(f"collect {node}", lambda: execute(command, os.environ | {"TZ": "UTC"}, "", 240))
        if not Path(scratch, "bundle.tar.xz").exists():
            raise LabBroke(f"no bundle was collected: {result.output.strip()[-300:]}")
        shutil.move(Path(scratch, "bundle.tar.xz"), folder)


def play(lab: Lab, run: Path) -> None:
    recording = run / "recording"
    recorder = Recorder(lab, recording / "samples.jsonl")
    stage = Stage(lab, recorder, run / "actions.txt")
    recorder.start()
    Views(lab, recorder, recording / "views.jsonl").start()
    try:
        lab.boot()
        start_cluster(stage)
        if lab.plan.story == HISTORY:
            histories.tell(stage)
        else:
            stories.tell(stage)
        collect(stage, run / "in")
        for name, code in LAST_WORDS.items():
            (recording / name).write_text(lab.on(stage.member(), code).output)
        if lab.plan.story == HISTORY:
            histories.planned_work(stage)
        for name in ("fence.log", "agent.log"):
            (recording / name).write_text(read(lab.shared / name))
    finally:
        stage.asker.close()
        recorder.finished.set()
        recorder.join()


def record(seed: int, runs: Path) -> Path:
    """Record a seed into a folder of its name, which appears when it is whole."""
    lab = Lab(Path(f"{os.environ.get('HALAB_DIR', '/run/truth')}-{seed}"), draw(seed))
    part, whole = runs / f".{seed}.part", runs / str(seed)
    shutil.rmtree(part, ignore_errors=True)
    for name in ("in", "recording"):
        (part / name).mkdir(parents=True)
    (part / "recording/chosen.json").write_text(json.dumps(lab.plan.as_json()) + "\n")
    try:
        play(lab, part)
    finally:
        lab.run("down")
    recording = Recording(part)
    (part / "recording/truth.txt").write_text(summary_of(recording))
    if accident := next(accidents(recording), None):
        raise LabBroke(accident)
    shutil.rmtree(whole, ignore_errors=True)
    return part.rename(whole)
