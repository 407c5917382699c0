"""Log lines in which a typed command takes shop off node01, and the changes that a plan makes."""

from tests.support.timed_logs import CONTROLLER, line

STANDBY, BAN = "pcs node standby node01", "pcs resource ban shop"


def sudo(second, command, user="mira", node="node01"):
    return line(second, f"sudo:     {user} : PWD=/ ; USER=root ; COMMAND=/usr/sbin/{command}", node)


def stopped(second):
    return [
        line(second, f"{CONTROLLER} Requesting local execution of stop operation for shop on node01"),
        line(second + 1, f"{CONTROLLER} Result of stop operation for shop on node01: ok"),
    ]


def changes(plan, purpose):
    return [(each.verb, each.node) for step in plan if step.purpose is purpose for each in step.actions]
