"""Runs pcs, crm and Pacemaker's tools on copies of a CIB.  The system's Python runs this, as it has the two shells.

It reads the CIB and the commands as JSON, and prints the status, output and resulting CIB of each.  The shells are
imported once and forked, which takes a fifth of the time of starting them.
"""

import importlib
import json
import os
import sys
import tempfile
from pathlib import Path


def become(words, output, shells):
    """Make this process the command `words`."""
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
    os.dup2(output.fileno(), 1)
    os.dup2(output.fileno(), 2)
    if words[0] not in shells:
        os.execvp(words[0], words)  # noqa: S606
    sys.argv = words
    sys.exit(shells[words[0]]())


def main():
    job, path, results = json.load(sys.stdin), Path(os.environ["CIB_file"]), []  # noqa: SIM112 - Pacemaker's name
    importlib.import_module("crmsh.log").setup_logging()  # as crm does before its other imports
    shells = {"pcs": importlib.import_module("pcs.app").main, "crm": importlib.import_module("crmsh.main").run}
    for words in job["commands"]:
        path.write_text(job["cib"])
        output = tempfile.TemporaryFile("w+")  # noqa: SIM115 - the child must not close it
        pid = os.fork()
        if pid == 0:
            become(words, output, shells)
        _, status = os.waitpid(pid, 0)
        output.seek(0)
        results.append((status, output.read(), path.read_text()))
        output.close()
    json.dump(results, sys.stdout)


if __name__ == "__main__":
    main()
