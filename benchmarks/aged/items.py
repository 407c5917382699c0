"""items.py NODE [ITEM...]: prints the processor time and the processes that each item of `collect` takes on a node."""

import os
import re
import subprocess
import sys
import time

from collectors.node.program import CollectionScope, program

WINDOW_S = 12 * 3600
# The ticks of a shell include those of its ended children (proc(5)).  The last ID counts all processes of the node.
PROFILED = """
note_used() {
    read -r used_line </proc/self/stat
    set -- ${used_line##*) }
    used_ticks=$((${12} + ${13} + ${14} + ${15}))
    read -r _ _ _ _ used_pid </proc/loadavg
}
profiled() {
    local first_ticks first_pid
    note_used
    first_ticks=$used_ticks first_pid=$used_pid
    "$@"
    note_used
    echo "used $((used_ticks - first_ticks)) $((used_pid - first_pid)) $1 ${2-}" >&8
}
exec 8>&2
lanes=1 slow_after=3600
main
"""


def main(node: str, *items: str) -> None:
    """Run this checkout's program on a node, one item at a time."""
    now_s = int(time.time())
    scope = CollectionScope(now_s - WINDOW_S, now_s, now_s, quick=True, item_timeout_s=100)
    text = program(scope, {*items, "cib.xml"} if items else None, key="key").removesuffix("main\n")
    text = re.sub(r"(?m)^    (item \S+ \d+ take_|phase \w+$|(?:older_)?(?:journal|logs)$)", r"    profiled \1", text)
    command = ["ssh", "-F", f"{os.environ['HALAB_DIR']}/ssh_config", node, "/bin/sh -s"]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.DEVNULL, stderr=subprocess.PIPE) as ssh:
        ssh.stdin.write((text + PROFILED).encode())
        ssh.stdin.flush()  # the program ends when its input does
        rows = re.findall(r"(?m)^used (\d+) (-?\d+) (.*)", ssh.stderr.read().decode())
    for ticks, processes, name in sorted(rows, key=lambda row: -int(row[0])):
        print(f"{int(ticks) / 100:6.2f} s {processes:>5} processes  {name}")


if __name__ == "__main__":
    main(*sys.argv[1:])
