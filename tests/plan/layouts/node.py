"""A node in namespaces of its own, with a real primary beside it, and a stand-in for crm_resource."""

import os
import subprocess
from pathlib import Path

from ha_report.diagnosis.advice.recipe_values import recipe_values
from ha_report.diagnosis.advice.recipes import filled_recipe
from ha_report.knowledge.recipes import recipe_for
from ha_report.results.step import Rejoin, commands_in
from reports.findings.scripts import script_of
from tests.copies.replicated_clusters import cluster
from tests.plan.layouts.servers import environment_with
from tests.support.timed_logs import logs

HERE = Path(__file__).parent
ENTERED_SIZE_KB = 1000  # of the primary's data, for the scripts that cannot measure it


class Node:
    """Runs shell code with the functions of common.sh and of `kind`.sh.  All its files are in memory, below /mnt."""

    def __init__(self, kind, server, variant=""):
        self.functions = f". {HERE}/common.sh; . {HERE}/{kind}.sh"
        self._environment = os.environ | environment_with(server) | {"VARIANT": variant, "LC_ALL": "C"}
        self._environment["PATH"] = f"/mnt/bin:{self._environment['PATH']}"
        self.prefix = self._environment["PREFIX"]
        namespaces = "--mount", "--net", "--uts", "--ipc", "--pid", "--mount-proc", "--kill-child"
        self._init = subprocess.Popen(
            ["unshare", *namespaces, "bash", "-c", "echo; cat"], stdin=subprocess.PIPE, stdout=subprocess.PIPE
        )
        assert self._init.stdout.readline(), "no namespaces"
        try:
            self.do("boot; create")
        except BaseException:
            self.close()
            raise

    def close(self):
        self._init.communicate()

    def attempt(self, code, stdin=""):
        entering = "nsenter", f"--target={self._init.pid}", "--mount", "--net", "--uts", "--ipc"
        pid = f"--pid=/proc/{self._init.pid}/ns/pid_for_children"
        return subprocess.run(
            [*entering, pid, "sh", "-ec", f"{self.functions}\n{code}"],
            input=stdin, env=self._environment, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
            timeout=600, check=False,
        )  # fmt: skip

    def do(self, code, stdin=""):
        done = self.attempt(code, stdin)
        assert done.returncode == 0, f"{code}\n{done.stdout}"
        return done.stdout

    def holds(self, code):
        return self.attempt(code).returncode == 0

    def install_scripts(self, folder, agent, means, parameters):
        """Write the recipe's script as /mnt/script, its pasted form as /mnt/pasted, and its wait as /mnt/wait."""
        with logs(folder, cluster(agent, "Stopped Promoted", parameters=parameters)) as data:
            values = recipe_values(data, Rejoin("db", "node01", means), agent, "node02")
            steps = filled_recipe(data, recipe_for(agent), means, values)
        script, wait = filter(None, map(script_of, commands_in(steps)))
        self.do("cat >/mnt/script", script.content)
        self.do("cat >/mnt/pasted", f"{script.command} || exit")  # this would switch `set -e` off
        self.do(f"sed -i 's/^copy_kb=.*/copy_kb={ENTERED_SIZE_KB}/' /mnt/script /mnt/pasted")
        self.do("cat >/mnt/wait", wait.content)

    def statements_after_changes(self):
        """Run the script, and return the number of each statement that finds other files than the one before it."""
        self.do(f"BASH_ENV={HERE}/statements.bash STATES=/mnt/states bash /mnt/script")
        lines = self.do("uniq -f 1 /mnt/states; rm /mnt/states").splitlines()
        return [int(line.split()[0]) for line in lines]

    def kill_at(self, statement):
        done = self.attempt(f"BASH_ENV={HERE}/statements.bash KILL_AT={statement} bash /mnt/script")
        assert done.returncode == 128 + 9, done.stdout
