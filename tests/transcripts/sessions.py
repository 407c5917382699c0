"""Makes up the parts of a session on a cluster of the nodes alpha and beta, as pcs 0.11 and Pacemaker 2.1 print them."""

from tests.support.outputs import printed, unwrapped

ON_BETA = "Started beta"
BOTH = ("Online: [ alpha beta ]",)
ALPHA_IN_STANDBY = ("Node alpha: standby", "Online: [ beta ]")
ALPHA_OFFLINE = ("Online: [ beta ]", "OFFLINE: [ alpha ]")
BETA_OFFLINE = ("Online: [ alpha ]", "OFFLINE: [ beta ]")
BETA_UNCLEAN = ("Node beta: UNCLEAN (offline)", "Online: [ alpha ]")
NOT_RUNNING = (
    "Error: error running crm_mon, is pacemaker running?\n  crm_mon: Connection to cluster failed: Connection refused\n"
)


def typed(command, output="", host="alpha"):
    """Return a command after a prompt, and its output."""
    return f"[root@{host} ~]# {command}\n{output}"


def status(minute, nodes=BOTH, vip="Started alpha", web=None, below="", quorum="with quorum"):
    """Return a status of the group g_web at some minutes past ten.  `web` is as `vip`, unless it is given."""
    dc = "alpha" if any(line.startswith("Online: [ alpha") for line in nodes) else "beta"
    node_lines = "".join(f"  * {line}\n" for line in nodes)
    return f"""\
Cluster Summary:
  * Stack: corosync
  * Current DC: {dc} (version 2.1.5-a3f44794f94) - partition {quorum}
  * Last updated: Mon May  4 10:{minute:02}:00 2026
  * Last change:  Mon May  4 09:00:00 2026 by root via cibadmin on alpha
  * 2 nodes configured
  * 2 resource instances configured

Node List:
{node_lines}
Full List of Resources:
  * Resource Group: g_web:
    * vip\t(ocf:heartbeat:IPaddr2):\t {vip}
    * web\t(ocf:heartbeat:apache):\t {web or vip}

{below}"""


def look(minute, *arguments, host="alpha", **keywords):
    """Return `pcs status` with its output."""
    return typed("pcs status", status(minute, *arguments, **keywords), host)


def failed(minute, operation, node, result):
    """Return the list of one failed action, from half a minute before a status."""
    return (
        "Failed Resource Actions:\n"
        f"  * {operation} on {node} returned {result} at Mon May  4 10:{minute - 1:02}:30 2026 after 40ms\n\n"
    )


def screen_of(folder, *parts, arguments=("show",)):
    """Return what a command prints for a session, with all white space as single blanks."""
    path = folder / "session.txt"
    path.write_bytes("".join(parts).encode())
    return unwrapped(printed(*arguments, path))
