"""Log lines in which web fails on red after commands that somebody ran with sudo."""

from tests.support.excerpts import agent, line, result, start, stop


def sudo(second, command, user="ann", node="red"):
    return line(second, node, "sudo", f"{user} : PWD=/ ; USER=root ; COMMAND=/usr/bin/{command}")


def failed(second, said, operation="start", program="tally", node="red"):
    return agent(second, f"ERROR: {said}", program=program, node=node) + result(second, operation, 1, node=node)


def restarted(*commands, said="it sulks", program="tally"):
    """Return a log in which web ran, and fails to start after `commands`."""
    return start(2) + "".join(sudo(100, each) for each in commands) + stop(101) + failed(102, said, program=program)


MISSING = "cannot open /srv/www/index: No such file or directory"
