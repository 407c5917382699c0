"""Log lines of a node that stalls and then fences its peer."""

STALL = "Feb 20 10:11:01 node02 {}"
NOT_SCHEDULED = STALL.format(
    "corosync[1200]:   [MAIN  ] Corosync main process was not scheduled for 14321.5000 ms (threshold is 2400.0000 ms)."
    " Consider token timeout increase."
)
LOST = "Feb 20 10:11:03 node02 crmd[1300]:  notice: Node node01 state is now lost"
FENCED = "Feb 20 10:11:05 node02 stonith-ng[1299]:  notice: Operation reboot of node01 by node02 for crmd.1300@node02.1a2b3c4d: OK"
