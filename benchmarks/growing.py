"""Makes bundles that grow in one direction: failures, incidents, scheduler inputs, nodes, resources, a log, or other files.

python benchmarks/growing.py failures 10000 /tmp/bundle
"""

import argparse
import bz2
import io
import random
import shutil
import tarfile
from datetime import UTC, datetime, timedelta
from itertools import count, cycle
from pathlib import Path

lazy from generate import NOISE, noise_line

BEGIN = datetime(2026, 9, 1, tzinfo=UTC)
MINUTE = timedelta(minutes=1)
MONTH = timedelta(days=30)
INCIDENTS_IN = {"month": 50, "calm-month": 1}
CONTROLLER, SCHEDULER = "pacemaker-controld[96]", "pacemaker-schedulerd[95]"
SAVED = " notice: Calculated transition {0}, saving inputs in /var/lib/pacemaker/pengine/pe-input-{0}.bz2"
# What one run of a monitor, and one client of the CIB, leave in a debug log.
DEBUG_LINES = (
    "execd     [93] (recurring_action_timer) \tdebug: Scheduling another invocation of r_0_monitor_10000",
    "execd     [93] (log_op_output) \tdebug: r_0_monitor_10000[{pid}] exited with status 0",
    "execd     [93] (log_finished) \tdebug: r_0 monitor (call 12, PID {pid}) exited with status 0 (execution time {ms}ms)",
    "based     [91] (handle_new_connection) \tdebug: IPC credentials authenticated (/dev/shm/qb-91-{pid}-12-kqXbWd/qb)",
    "based     [91] (qb_ipcs_shm_connect) \tdebug: connecting to client [{pid}]",
    "based     [91] (qb_rb_open_2) \tdebug: shm size:524301; real_size:528384; rb->word_size:132096",
    "based     [91] (qb_ipcs_dispatch_connection_request) \tdebug: HUP conn (/dev/shm/qb-91-{pid}-12-kqXbWd/qb)",
    "based     [91] (qb_ipcs_disconnect) \tdebug: qb_ipcs_disconnect(/dev/shm/qb-91-{pid}-12-kqXbWd/qb) state:2",
)

STACK_TRACE = (
    "{time:%d-%b-%Y %H:%M:%S}.000 SEVERE [http-nio-8080-exec-{thread}] com.example.Orders.store Order {order} failed\n"
    "\tjava.sql.SQLException: Cannot get a connection, pool error Timeout waiting for idle object\n"
    + "".join(f"\t\tat com.example.orders.Layer{depth}.invoke(Layer{depth}.java:{17 * depth})\n" for depth in range(40))
)
WITHOUT_FENCING = (  # or else the scheduler would start nothing, as there is no fence device
    '<crm_config><cluster_property_set id="options">'
    '<nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>'
)
STICKINESS = (
    '<rsc_defaults><meta_attributes id="defaults">'
    '<nvpair id="stickiness" name="resource-stickiness" value="100"/></meta_attributes></rsc_defaults>'
)
SOS_FOLDERS = ("proc/{}/net", "sys/devices/system/cpu/cpu{}", "etc/profile.d/{}", "sos_commands/hardware/{}")


class Cluster:
    """A cluster whose resources fail on demand, and the bundle of it.  The first node is the DC."""

    def __init__(self, folder, nodes=2, resources=1, agent="Dummy"):
        self.agent = agent
        self.folder, self.now, self.transition = folder, BEGIN, 0
        self.logs = {f"node{number:02}": [] for number in range(1, nodes + 1)}
        self.dc, names = "node01", [*self.logs]
        self.places = {f"r_{number}": names[number % nodes] for number in range(resources)}
        self.unstartable = []
        for node in names:
            (folder / node / "pengine").mkdir(parents=True)
            for member in names:
                self.log(node, CONTROLLER, f" notice: Node {member} state is now member")
        for resource, node in self.places.items():
            self.log(node, CONTROLLER, f" notice: Result of start operation for {resource} on {node}: ok")

    def log(self, node, program, text, after_ms=0):
        """Add a line to the syslog of a node."""
        time = self.now + timedelta(milliseconds=after_ms)
        self.logs[node].append(f"{time.isoformat(timespec='microseconds')} {node} {program}: {text}\n")

    def fail(self, times, pause=MINUTE):
        """Let the resources fail in turn, each after a pause; the cluster restarts them."""
        resources = [*self.places]
        for number in range(times):
            self.now += pause
            self._recover(resources[number % len(resources)], number // len(resources))

    def _recover(self, resource, earlier):
        node, dc = self.places[resource], self.dc
        result = f" notice: Result of {{}} operation for {resource} on {node}: {{}}"
        counted = f" notice: Setting fail-count-{resource}#monitor_10000[{node}]: {earlier} -> {earlier + 1}"
        recorded = f" warning: Unexpected result (not running) was recorded for monitor of {resource} on {node}"
        self.transition += 1
        self.log(node, f"{self.agent}({resource})[{2000 + self.transition}]", "ERROR: no process is left")
        self.log(node, CONTROLLER, result.format("monitor", "not running"), 4)
        self.log(dc, "pacemaker-attrd[94]", counted, 8)
        self.log(dc, SCHEDULER, f"{recorded} at {self.now:%b %d %H:%M:%S %Y}", 10)
        self.log(dc, SCHEDULER, f" notice: Actions: Recover    {resource}    ( {node} )", 11)
        self.log(dc, SCHEDULER, SAVED.format(self.transition), 12)
        for operation, ms in (("stop", 50), ("start", 1100)):
            self.log(
                dc, CONTROLLER, f" notice: Initiating {operation} operation {resource}_{operation}_0 on {node}", ms
            )
            requested = f" notice: Requesting local execution of {operation} operation for {resource} on {node}"
            self.log(node, CONTROLLER, requested, ms + 2)
            self.log(node, CONTROLLER, result.format(operation, "ok"), ms + 950)
        self.log(node, CONTROLLER, result.format("monitor", "ok"), 2100)

    def fail_everywhere(self, number):
        """Let so many resources stop, and then fail to start on each node."""
        self.now += MINUTE
        self.unstartable = [*self.places][:number]
        result = " notice: Result of {} operation for {} on {}: {}"
        for resource in self.unstartable:
            home = self.places[resource]
            self.log(home, CONTROLLER, result.format("monitor", resource, home, "not running"))
            self.log(home, CONTROLLER, result.format("stop", resource, home, "ok"), 50)
        self.now += timedelta(seconds=2)
        for node in self.logs:
            for resource in self.unstartable:
                self.log(node, f"{self.agent}({resource})[5000]", f"ERROR: /srv/{resource}: No such file or directory")
                self.log(node, CONTROLLER, result.format("start", resource, node, "error"), 4)
                self.log(node, CONTROLLER, result.format("stop", resource, node, "ok"), 50)

    def schedule(self, times):
        """Let the scheduler save an input each quarter of an hour."""
        for _ in range(times):
            self.now += 15 * MINUTE
            self.transition += 1
            self.log(self.dc, SCHEDULER, SAVED.format(self.transition))
            path = self.folder / self.dc / f"pengine/pe-input-{self.transition}.bz2"
            path.write_bytes(bz2.compress(self.cib().encode()))

    def debug(self, size):
        """Write a debug log of `size` bytes in which nothing fails."""
        with (self.folder / self.dc / "pacemaker.log").open("w") as file:
            for pid in count(5000):
                self.now += timedelta(seconds=10)
                head = f"{self.now:%b %d %H:%M:%S}.{pid % 1000:03} {self.dc} pacemaker-"
                size -= file.write("".join(f"{head}{line}\n" for line in DEBUG_LINES).format(pid=pid, ms=pid % 60))
                if size <= 0:
                    return

    def add_routine(self, size):
        """Spread `size` bytes of other programs' lines evenly over the written logs."""
        rng, forms = random.Random(7), NOISE.strip().splitlines()  # noqa: S311 - the same lines each time
        messages = [noise_line(rng.choice(forms), rng) for _ in range(20_000)]
        for node, lines in self.logs.items():
            rests = [b" %s %s[%s]:%s\n" % (node.encode(), program, pid, text) for program, pid, text in messages]
            bursts = cycle([b"", *rests[first : first + 20]] for first in range(0, len(rests), 20))
            waiting, share = sorted(lines, reverse=True), size / len(self.logs)
            with (self.folder / node / "messages").open("wb") as file:
                while file.tell() < share:
                    stamp = (BEGIN + (self.now - BEGIN) * (file.tell() / share)).isoformat(timespec="microseconds")
                    while waiting and waiting[-1] < stamp:
                        file.write(waiting.pop().encode())
                    file.write(stamp.encode().join(next(bursts)))
                file.write("".join(reversed(waiting)).encode())

    def service_log(self, size):
        """Write `size` bytes of stack traces, one each second up to now."""
        path = self.folder / self.dc / "var/log/tomcat/catalina.out"
        path.parent.mkdir(parents=True)
        with path.open("w") as file:
            for left in range(size // len(STACK_TRACE), -1, -1):
                file.write(STACK_TRACE.format(time=self.now - timedelta(seconds=left), thread=left % 200, order=left))

    def as_sosreport(self, unrelated):
        """Replace the bundle by the archive that sos makes of the DC, with so many files that are not about the cluster."""
        rng = random.Random(7)  # noqa: S311 - the same files each time
        files = {
            "sos_commands/host/hostname": f"{self.dc}\n",
            "var/lib/pacemaker/cib/cib.xml": self.cib(),
            "var/log/messages": "".join(self.logs[self.dc]),
        }
        for number in range(unrelated):
            lines = (f"counter_{line}: {rng.randrange(1000)}\n" for line in range(int(rng.expovariate(1 / 200))))
            files[f"{rng.choice(SOS_FOLDERS).format(number // 50)}/file{number}"] = "".join(lines)
        for node in self.logs:
            shutil.rmtree(self.folder / node)
        name = f"sosreport-{self.dc}-{self.now:%Y-%m-%d}-abcdefg"
        with tarfile.open(self.folder / f"{name}.tar.xz", "w:xz", preset=1) as tar:
            for path, text in sorted(files.items()):
                member = tarfile.TarInfo(f"{name}/{path}")
                member.size, member.mtime = len(text), self.now.timestamp()
                tar.addfile(member, io.BytesIO(text.encode()))

    def cib(self):
        """Return the CIB as it is now."""
        nodes = [*enumerate(self.logs, 1)]
        options, defaults = (WITHOUT_FENCING, STICKINESS) if self.unstartable else ("<crm_config/>", "")
        return "\n".join(
            [
                f'<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="5" num_updates="{self.transition}"',
                f' have-quorum="1" dc-uuid="1" execution-date="{self.now.timestamp():.0f}"><configuration>{options}<nodes>',
                *(f'<node id="{number}" uname="{node}"/>' for number, node in nodes),
                "</nodes><resources>",
                *(f'<primitive id="{name}" class="ocf" provider="heartbeat" type="{self.agent}"><operations>'
                  f'<op id="{name}-monitor" name="monitor" interval="10s"/></operations></primitive>' for name in self.places),
                f"</resources><constraints/>{defaults}</configuration><status>",
                *(f'<node_state id="{number}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member">'
                  f'{self._fail_counts(number)}<lrm id="{number}"><lrm_resources>{self._history(node)}</lrm_resources></lrm></node_state>' for number, node in nodes),
                "</status></cib>\n",
            ]
        )  # fmt: skip

    def _fail_counts(self, node_id):
        counts = "".join(
            f'<nvpair id="count-{node_id}-{name}" name="fail-count-{name}#start_0" value="INFINITY"/>'
            for name in self.unstartable
        )
        attributes = f'<instance_attributes id="status-{node_id}">{counts}</instance_attributes>'
        return f'<transient_attributes id="{node_id}">{attributes}</transient_attributes>' if counts else ""

    def _history(self, node):
        return "".join(
            f'\n<lrm_resource id="{name}" class="ocf" provider="heartbeat" type="{self.agent}">'
            f"{self._results(name, node)}</lrm_resource>"
            for name in self.places
        )

    def _results(self, name, node):
        if name in self.unstartable:
            return self._result(name, node, "start", 1, is_failure=True) + self._result(name, node, "stop", 0)
        if self.places[name] == node:
            return self._result(name, node, "start", 0)
        return self._result(name, node, "monitor", 7)

    def _result(self, name, node, operation, rc, *, is_failure=False):
        entry, expected_rc, call = ("last_failure", 0, 8) if is_failure else ("last", rc, 9)
        return (
            f'<lrm_rsc_op id="{name}_{entry}_0" operation_key="{name}_{operation}_0" operation="{operation}"'
            f' transition-key="2:1:{expected_rc}:4863814a" on_node="{node}" call-id="{call}" rc-code="{rc}"'
            f' op-status="0" interval="0" last-rc-change="{self.now.timestamp():.0f}"/>'
        )

    def write(self, later=timedelta(seconds=5)):
        """Write the log and the CIB of each node."""
        self.now += later
        cib = self.cib()
        for node, lines in self.logs.items():
            (self.folder / node / "messages").write_text("".join(lines))
            (self.folder / node / "cib.xml").write_text(cib)


def make(kind, number, folder):
    """Write a bundle with `number` of what `kind` names; for logs and months it is bytes, for "sos" files."""
    if kind in INCIDENTS_IN:
        cluster = Cluster(folder, resources=10)  # five failures each, so that all of them are investigated
        cluster.fail(INCIDENTS_IN[kind], MONTH / INCIDENTS_IN[kind])
        cluster.write()
        cluster.add_routine(number)
        return
    if kind == "resources":
        cluster = Cluster(folder, nodes=32, resources=number)
        cluster.fail_everywhere(10)
        cluster.write(later=timedelta(0))  # the CIB gives all results its own time
        for copy in sorted(folder.glob("*/cib.xml"))[1:]:  # reading them would outweigh the plan
            copy.unlink()
        return
    if kind == "nodes":
        cluster = Cluster(folder, nodes=number, resources=3 * number)
    else:
        cluster = Cluster(
            folder, resources=8 if kind == "incidents" else 1, agent="tomcat" if kind == "service" else "Dummy"
        )
    if kind == "incidents":
        cluster.fail(number, timedelta(days=90) / number)
    else:
        cluster.fail(number if kind in ("failures", "nodes") else 3)
    if kind == "inputs":
        cluster.schedule(number)
    if kind == "debug":
        cluster.debug(number)
    if kind == "service":
        cluster.service_log(number)
    cluster.write()
    if kind == "sos":
        cluster.as_sosreport(number)


def main():
    """Make one bundle."""
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument(
        "kind",
        choices=("failures", "incidents", "inputs", "nodes", "resources", "debug", "service", "sos", *INCIDENTS_IN),
    )
    parser.add_argument("number", type=int, help="of a log, its bytes")
    parser.add_argument("folder", type=Path)
    given = parser.parse_args()
    make(given.kind, given.number, given.folder)


if __name__ == "__main__":
    main()
