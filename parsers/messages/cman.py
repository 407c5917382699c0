"""Fencing by fenced of cman, the cluster manager of RHEL 5 and 6.

Sources: fence/fenced/recover.c and fence/libfence/agent.c of cluster 2 and 3.
"""

from parsers.logs.message_pattern import Pattern

PATTERNS = (
    Pattern(
        kind="fencing-requested",
        era="cman",
        anchor="fencing node ",
        regex=r"^\W*fencing node \"?(?P<node>[^\s\"]+)\"?\s*$",
        example="fencing node node02",
        expect={"node": "node02"},
    ),
    # `fence_victims()` writes "none" where cluster.conf has no fence device for the node.
    Pattern(
        kind="fencing-impossible",
        era="cman 3",
        anchor=" result: ",
        regex=r"^\W*fence (?P<node>\S+) dev \d+\.\d+ agent none result: (?P<status>\S.*\S)",
        example="fence node02 dev 0.0 agent none result: error from ccs",
        expect={"node": "node02", "status": "error from ccs"},
    ),
    Pattern(
        kind="fencing-device-result",
        era="cman 3",
        anchor=" result: ",
        regex=r"^\W*fence (?P<node>\S+) dev \d+\.\d+ agent (?!none )(?P<value>\S+) result: (?P<status>\S.*\S)",
        example="fence node02 dev 0.0 agent fence_ipmilan result: error from agent",
        expect={"node": "node02", "value": "fence_ipmilan", "status": "error from agent"},
    ),
    Pattern(
        kind="fencing-result",
        era="cman, failed",
        anchor=" failed",
        regex=r"^\W*fence \"?(?P<node>[^\s\"]+)\"? (?P<status>failed)\s*$",
        example="fence node02 failed",
        expect={"node": "node02", "status": "failed"},
    ),
    Pattern(
        kind="fencing-result",
        era="cman, done",
        anchor="fence ",
        regex=r"^\W*fence \"?(?P<node>[^\s\"]+)\"? (?P<status>success)\s*$",
        example="fence node02 success",
        expect={"node": "node02", "status": "success"},
    ),
    Pattern(
        kind="fencing-result",
        era="cman, tried again",
        anchor="still retrying",
        regex=r"^\W*fencing node \"?(?P<node>[^\s\"]+)\"? (?P<status>still retrying)",
        example="fencing node node02 still retrying",
        expect={"node": "node02", "status": "still retrying"},
    ),
)
