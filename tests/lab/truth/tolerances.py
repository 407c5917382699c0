"""Every tolerance of the judge, in seconds, with its reason.

The recorder notes between which two looks a thing changed, so its own delay needs none.
"""

# A line and the thing that it tells

LINE_S = 0.6  # a daemon writes its line a moment before or after the deed, on a busy machine
ROUNDING_S = 1.0  # a time without a fraction stands for the whole of its second
RESULT_S = 2.0  # from the end of an agent to the line on its result, which another node may write
EXIT_S = 1.5  # Pacemaker leaves the cluster before its last process ends
ELECTION_S = 3.0  # a node takes over as DC, or resigns, before the CIB says so
FENCE_TIMEOUT_S = 11.0  # an agent that hangs is killed after 10 s, and notes no end
FENCE_VERDICT_S = 15.0  # the fencer may ask other nodes before it gives a failed attempt up
BOOT_S = 10.0  # from the power to the first line of a boot, on a busy machine

# What the cluster cannot have noticed when the files end

MONITOR_S = 7.0  # the interval of the monitors, and their run
OPERATION_S = 3.0  # Pacemaker asks systemd for the result of a start or stop every two seconds
REMOTE_LOSS_S = 15.0  # the interval and the timeout of the connection's monitor
STATUS_LAG_S = 8.0  # from a start or a join to its record in the CIB, on a busy machine


def loss_s(token_s: float) -> float:
    """From the loss of a node to the new membership: the token, with 0.65 s for a third node, and the consensus."""
    return 2.2 * (token_s + 0.65) + 1


def join_s(token_s: float) -> float:
    """From a link or a start to the membership: the link's pings take up to a token, and Pacemaker must be invited."""
    return token_s + 6


MUCH_WIDER = 1.5  # a factor: bounds are called wide if they exceed these times by half

# Recordings

VAGUE_S = 1.5  # a time of doubt that is shorter is one of the recorder, and no period of its own fits into it
SHOWN_S = 2.5  # a ban that is shorter may have ended before the scheduler saw it
UNTIMED_LOOK_S = 1.0  # the first recorder looked four times a second or less, and did not note when it had last looked
UNTIMED_CALL_S = 2.0  # it noted only when an agent ended
UNNOTED_TOKEN_S = 12.0  # and it did not note corosync's token
