"""How fast `collect` is beside crm report and crm_report, and how much it loads a node beside another version.

    python benchmarks/collect.py                      both; the load beside that of 812ee10e
    python benchmarks/collect.py --only peers
    python benchmarks/collect.py --only load --against ../other     a checkout or a commit

peers: the same live cluster and window, turn by turn.  The peers run on a node, as they must; `collect` runs there, too,
and once more on a workstation that is no node.

load: the processor time of all that runs on a node with systemd while a workstation collects from it, less what the node
uses when idle.  That includes the login, and what systemd and Pacemaker do to answer.

Needs root and Debian's cluster packages (make system-packages); each part takes about six minutes.
"""

import argparse
import json
import os
import statistics
import subprocess
import sys
import sysconfig
import tempfile
import time
from functools import partial
from pathlib import Path

ROOT = Path(__file__).resolve().parent.parent
HALAB = ROOT / "tests/lab/halab"
UNITLAB = ROOT / "tests/lab/unitlab"
LAB = f"/run/halab-bench-{os.getpid()}"
ENVIRONMENT = os.environ | {"HALAB_DIR": LAB, "PYTHONPATH": str(ROOT)}
ENVIRONMENT.pop("PYTHONDONTWRITEBYTECODE", None)  # an installed program is compiled, as that of the peers is
ROUNDS = 5
OFF_ROUNDS = 3  # with a node without power a round takes most of a minute
LOAD_ROUNDS = 3
INCOMPLETE = 3  # the exit status of collect when an item took too long
IDLE_S = 15
LOGOUT_S = 12  # systemd ends a user's manager 10 s after the logout; until then, the next login would cost less
NODES = ("node01", "node02")
NODE_PYTHON = os.path.realpath(sys.executable)  # a node may not see the folder of the checkout
THERE = "/opt/ha-report"
COLLECT = ("-m", "ha_report", "collect")


def lab(*command):
    """Return the exit status of a command of the lab."""
    return subprocess.run([HALAB, *command], check=False, env=ENVIRONMENT, capture_output=True).returncode


def since():
    """Return the window's begin, an hour ago, as crm report takes it in the lab's zone."""
    return time.strftime("%Y-%m-%d %H:%M", time.gmtime(time.time() - 3600))


def bring(node):
    """Bring ourselves and what we need to a node, as an installation would, and compile it."""
    parts = ((sysconfig.get_path("platlib"), ["."]), (ROOT, ["collectors", "ha_report", "parsers", "reports"]))
    for base, names in parts:
        packed = subprocess.run(["tar", "-cf", "-", *names], check=True, cwd=base, capture_output=True).stdout
        script = f"mkdir -p {THERE} && tar -xf - -C {THERE}"
        subprocess.run([HALAB, "exec", node, "sh", "-c", script], check=True, env=ENVIRONMENT, input=packed)
    lab("exec", node, NODE_PYTHON, "-m", "compileall", "-q", THERE)


def on_the_node(number, nodes):
    """Collect on a node, page and archive included."""
    command = ["env", f"PYTHONPATH={THERE}", NODE_PYTHON, *COLLECT, "-q", "-f", "1H", *nodes]
    return lab("exec", "node01", *command, f"/root/{number}")


def ours(folder, number, nodes):
    """Collect on the workstation in the lab's network, page and archive included."""
    command = [sys.executable, *COLLECT, "-q", "-F", f"{LAB}/ssh_config.ws", "-f", "1H", *nodes]
    return lab("exec", "ws", *command, f"{folder}/{number}")


def timed(run):
    """Return the seconds that `run` took, and its exit status."""
    began = time.perf_counter()
    status = run()
    return time.perf_counter() - began, status


def peers(number):
    """Return what collects: name -> function."""
    return {
        "crm report": lambda: lab("exec", "node01", "crm", "report", "-f", since(), f"/root/crm-{number}"),
        "crm_report": lambda: lab("exec", "node01", "crm_report", "-f", since(), "--dest", f"/root/pcmk-{number}"),
    }


def alternating(folder, prefix, rounds, nodes):
    """Return the seconds of each, of all rounds; everybody has a turn in each round."""
    took = {}
    for turn in range(rounds):
        number = f"{prefix}{turn}"
        runs = {
            "ha-report collect": lambda: on_the_node(number, nodes),  # noqa: B023 - run at once, here and below
            "ha-report collect from a workstation": lambda: ours(folder, number, nodes),  # noqa: B023
            **peers(number),
        }
        for name, run in runs.items():
            seconds, status = timed(run)
            took.setdefault(name, []).append(seconds)
            print(f"  {name}: {seconds:.2f} s, exit status {status}", flush=True)
    return took


def tell(took, goals):
    """Print the medians of `took`, and their ratios to crm report beside the `goals`."""
    medians = {name: statistics.median(seconds) for name, seconds in took.items()}
    words = ", ".join(f"{name} {seconds:.2f} s" for name, seconds in medians.items())
    there, here = (
        medians[name] / medians["crm report"] for name in ("ha-report collect", "ha-report collect from a workstation")
    )
    print(f"{words}; ours takes {there:.2f} of crm report, {here:.2f} from a workstation ({goals})")


def huge(folder):
    """Print what a 2 GB log costs of which ten minutes are wanted."""
    script = (
        "import time\nnow, size, step = int(time.time()), 2 << 30, 1 << 16\n"
        "with open('/var/log/huge.log', 'wb') as log:\n"
        "    for at in range(0, size, step):\n"
        "        when = time.localtime(now - 86400 + 86400 * at // size)\n"
        "        line = time.strftime('%b %d %H:%M:%S', when) + ' node01 crmd: info: something\\n'\n"
        "        log.write((line * (step // len(line) + 1)).encode()[:step - 1] + b'\\n')\n"
    )
    lab("exec", "node01", "/usr/bin/python3", "-c", script)
    nodes = ["-n", "node01", "-Q", "-d", "--no-report", "-E", "/var/log/huge.log"]
    command = [sys.executable, *COLLECT, "-q", "-F", f"{LAB}/ssh_config.ws", "-f", "10M", *nodes, f"{folder}/huge"]
    seconds, status = timed(lambda: lab("exec", "ws", *command))
    [node] = json.loads(Path(folder, "huge/manifest.json").read_text())["nodes"]
    print(
        f"2 GB log, ten minutes of it: {seconds:.2f} s, {node['received_bytes'] / 1e6:.2f} MB over the wire, exit status {status}"
    )
    lab("exec", "node01", "rm", "/var/log/huge.log")


def beside_peers(folder):
    """Bring up a cluster with something to tell, and measure."""
    try:
        lab("up")
        lab("fail", "nic-none-one")
        bring("node01")
        ours(folder, "first", ["-n", "node01 node02"])  # compiles what no installation compiled
        print("Two nodes:")
        tell(alternating(folder, "two-", ROUNDS, ["-n", "node01 node02"]), "goal 1.00, in the long term 0.50")
        huge(folder)
        print("One of them without power:")
        lab("power", "node02", "off")
        time.sleep(10)
        tell(alternating(folder, "one-", OFF_ROUNDS, ["-n", "node01 node02"]), "goal 0.33")
    finally:
        lab("down")


def unitlab(*command):
    """Return the output of a command of the lab with systemd."""
    return subprocess.run([UNITLAB, *command], check=True, env=ENVIRONMENT, stdout=subprocess.PIPE, text=True).stdout


def spent(run):
    """Return the processor seconds of the average node during `run`, and the seconds on the clock."""

    def so_far():
        return statistics.mean(int(unitlab("cpu", node)) for node in NODES) / 1e6

    before = so_far()
    seconds, _ = timed(run)
    return so_far() - before, seconds


def collect_with(checkout, folder):
    """Collect with a checkout, and wait until the nodes are done with the login."""
    source = ["-F", f"{LAB}/ssh_config", "--from-node", NODES[0], "--ssh-timeout", "120"]  # on a busy machine
    command = [sys.executable, *COLLECT, "-q", *source, "--no-report", "--force", f"{folder}/load"]
    done = subprocess.run(command, check=False, cwd=checkout, env=ENVIRONMENT | {"PYTHONPATH": str(checkout)})
    if done.returncode != INCOMPLETE:  # of which collect itself has told
        done.check_returncode()
    time.sleep(LOGOUT_S)


def compare_load(case, checkouts, folder):
    """Print what collecting costs a node with each checkout, and the ratio of the first to the second."""
    idle, seconds = spent(lambda: time.sleep(IDLE_S))
    idle_share = idle / seconds
    costs = {name: [] for name in checkouts}
    for _ in range(LOAD_ROUNDS):
        for name, checkout in checkouts.items():
            used, seconds = spent(partial(collect_with, checkout, folder))
            costs[name].append(used - idle_share * seconds)
            print(f"  {name}: {costs[name][-1]:.2f} s", flush=True)
    medians = {name: statistics.median(seconds) for name, seconds in costs.items()}
    here, other = medians.values()
    words = ", ".join(f"{name} {seconds:.2f} s" for name, seconds in medians.items())
    print(f"Processor time of a node, {case}: {words}; ours takes {here / other:.2f} (bar 1.00)", flush=True)


def checkout_of(name, folder):
    """Return the folder of a checkout, or one into which a commit is unpacked."""
    if Path(name, "ha_report").is_dir():
        return Path(name).resolve()
    packed = subprocess.run(["git", "archive", name], check=False, cwd=ROOT, capture_output=True)
    if packed.returncode:
        sys.exit(f"{name} is neither a checkout nor a commit of this repository.")
    root = Path(folder, "other")
    root.mkdir()
    subprocess.run(["tar", "-xf", "-", "-C", root], check=True, input=packed.stdout)
    return root


def load(folder, checkouts):
    """Bring up a cluster with systemd, and measure when it is healthy and when a unit has failed."""
    try:
        unitlab("up")
        unitlab("shop")
        compare_load("healthy", checkouts, folder)
        unitlab("fail", "env-file-missing")
        compare_load("with a failed unit", checkouts, folder)
    finally:
        unitlab("down")


def main():
    """Measure what the arguments ask for."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--only", choices=("peers", "load"))
    parser.add_argument("--against", default="812ee10e", metavar="CHECKOUT|COMMIT")
    arguments = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        if arguments.only != "peers":
            load(folder, {"this version": ROOT, arguments.against: checkout_of(arguments.against, folder)})
        if arguments.only != "load":
            beside_peers(folder)


if __name__ == "__main__":
    main()
