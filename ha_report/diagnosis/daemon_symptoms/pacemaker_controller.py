"""Why the controller refuses a node or gives up: controld_*.c, membership.c, election.c of Pacemaker 1.0 to 3.0."""

from ha_report.diagnosis.advice import QUORUM, cluster_daemons, remove_node_entry, system, watch
from ha_report.diagnosis.advice.symptom_steps import Wanted
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.daemon_symptom import FAULT, NODE_DOWN, PACEMAKER, STARTS_AND_STOPS, DaemonSymptom

_ONLINE = ("All nodes must be online:", Wanted(watch))

DAEMON_SYMPTOMS = (
    DaemonSymptom(
        id="pacemaker-node-renamed",
        programs=PACEMAKER,
        # The critical line names the new node first, the warning before it names it last.
        says=r"Nodes? '(?P<new>[^']+)' and '(?P<old>[^']+)' share the same cluster nodeid:? (?P<number>\d+): assuming"
        r"|Nodes? '(?P<former>[^']+)' and '(?P<present>[^']+)' share the same cluster nodeid: (?P<id>\d+)",
        title="{new|{present}} and {old|{former}} share the node ID {number|{id}}",
        cause="The machine was renamed, or a copy of the machine has the same node ID {number|{id}} in corosync.conf.",
        remedy=(
            "Compare the names that the cluster knows, those in corosync.conf, and the machine's own:",
            cluster_daemons.CLUSTER_NODES,
            cluster_daemons.COROSYNC_NODES,
            cluster_daemons.HOST_NAME,
            (
                "If the new name is a mistake, set the old one again and restart the cluster on that machine. If it is wanted, write it into"
                " corosync.conf on all nodes, restart the cluster on that machine, and remove the old name with crm_node --remove."
            ),
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1 to 3.0",
        example="Dec 18 21:53:36.266 node01 pacemaker-controld  [96] (pcmk__search_cluster_node_cache) \tcrit: Node 'db02' and 'node02' share the same"
        " cluster nodeid 2: assuming 'db02' is correct",
        down=NODE_DOWN,
    ),
    DaemonSymptom(
        id="pacemaker-name-twice",
        programs=PACEMAKER,
        says=r"Nodes? (?P<first>\d+) and (?P<second>\d+) share the same name:? '(?P<name>[^']+)'",
        title="Two nodes of the cluster have the name {name}: those with the node IDs {first} and {second}",
        cause="A machine was copied and kept its host name, or a node was set up again with another ID, and its"
        " old entry still exists.",
        remedy=(
            "Compare the ids and names, and the host name of each machine:",
            cluster_daemons.CLUSTER_NODES,
            cluster_daemons.COROSYNC_NODES,
            cluster_daemons.HOST_NAME,
            "Give each machine a name of its own. If one id is a leftover, which no machine has, remove its entry:",
            Wanted(remove_node_entry),
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-controld[128]:     crit: Nodes 1 and 2 share the same name 'node01': shutting down",
        down=NODE_DOWN,
    ),
    DaemonSymptom(
        id="pacemaker-node-entry-twice",
        programs=PACEMAKER,
        says=r"(?:More than one node entry has name |Detected multiple node entries with uname=)'?(?P<name>[\w.-]+)",
        title="The configuration has two entries of a node {name}, with different ids",
        cause="The node got another id, and its old entry still exists. The cluster can take the old one for a lost node and fence"
        " the running {name}.",
        remedy=(
            "See which id is lost, and not in corosync.conf:",
            cluster_daemons.CLUSTER_NODES,
            cluster_daemons.COROSYNC_NODES,
            "Remove the entry with that id:",
            Wanted(remove_node_entry),
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-schedulerd[127]:  warning: More than one node entry has name 'node01'",
        severity="warning",
        down=NODE_DOWN,
    ),
    DaemonSymptom(
        id="pacemaker-watchdog-without-sbd",
        programs=PACEMAKER,
        says=r"(?:stonith|fencing)-watchdog-timeout (?:is )?configured (?:\((?P<value>[^)]*)\) )?but SBD (?:is )?not active|no watchdog device configured",
        title="Pacemaker shut itself down on {node}: stonith-watchdog-timeout is set, but sbd does not run there",
        cause="The other nodes would rely on the watchdog of {node|this node}, which is not active. The service"
        " sbd failed or is not enabled, or the option was not removed together with sbd.",
        remedy=(
            "On {node}, see whether sbd runs, and why not:",
            cluster_daemons.SBD_SERVICE,
            cluster_daemons.SBD_SETTINGS,
            (
                "Enable sbd there and restart the cluster on {node}. If sbd is not wanted at all, unset stonith-watchdog-timeout and use another"
                " fence device."
            ),
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-controld[128]:    emerg: Shutting down: stonith-watchdog-timeout configured (10s) but SBD not active",
        down=NODE_DOWN,
        follows=("sbd-watchdog-missing", "sbd-does-not-start", "sbd-fencing-message-left"),
    ),
    DaemonSymptom(
        id="pacemaker-watchdog-too-short",
        programs=PACEMAKER,
        says=r"(?:stonith|fencing)-watchdog-timeout \((?P<value>[^)]*)\) (?:is )?too short \(must be (?:greater than |>)(?P<least>\d+)ms\)",
        title="Pacemaker shut itself down on {node}: stonith-watchdog-timeout ({value}) must be longer than the watchdog's {least} ms",
        cause="The other nodes would consider {node|this node} off while it may still run.",
        remedy=(
            "Look at the timeout of the watchdog:",
            cluster_daemons.SBD_SETTINGS,
            "Set stonith-watchdog-timeout to at least twice SBD_WATCHDOG_TIMEOUT. Then start the cluster on {node}.",
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-controld[128]:    emerg: Shutting down: stonith-watchdog-timeout (5s) too short (must be >5000ms)",
        down=NODE_DOWN,
    ),
    DaemonSymptom(
        id="pacemaker-join-refused",
        programs=PACEMAKER,
        says=r"Rejecting join-\d+ request from (?:node )?(?P<peer>[^\s(]+) (?:because|\([^)]*\) due to)(?: feature set)? (?P<reason>[^|]*[^|\s])"
        r"|Node (?P<other>\S+) feature set \((?P<theirs>[^)]*)\) is incompatible with ours \((?P<ours>[^)]*)\)",
        title="The cluster refuses {peer|{other}}: its version of Pacemaker is not compatible with the other nodes",
        cause="{reason|Its feature set {theirs} is incompatible with {ours}}. A node may not be older than the cluster that it joins.",
        remedy=(
            "Compare the versions of all nodes:",
            cluster_daemons.PACEMAKER_VERSION,
            "Install the same version on all nodes. Update one node after the other, and never go back to an older version.",
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1 to 3.0",
        example="Nov 23 02:05:03 node01 pacemaker-controld[128]:    error: Rejecting join-3 request from node node02 because feature set 3.0.14 is"
        " incompatible with ours (3.16.2) | ref=join_request-crmd-1",
        down=NODE_DOWN,
    ),
    DaemonSymptom(
        id="pacemaker-join-failed",
        programs=PACEMAKER,
        says=r"cluster join with leader (?P<peer>\S+) failed|Join \(join-\d+\) with leader (?P<other>\S+) failed",
        title="{node} could not join the cluster and shut Pacemaker down: the DC, {peer|{other}}, refused it",
        cause='The log of {peer|{other}} has the reason in a line with "Rejecting join". Most often the'
        " versions of Pacemaker are not compatible.",
        remedy=(
            "Compare the versions of both nodes:",
            cluster_daemons.PACEMAKER_VERSION,
            "Install the same version on all nodes. Then start the cluster on {node}.",
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.0 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-controld[128]:    error: Shutting down because cluster join with leader node01 failed | join-3 NACK'd",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
        follows=("pacemaker-node-renamed", "pacemaker-name-twice"),
    ),
    DaemonSymptom(
        id="pacemaker-told-to-stop",
        programs=PACEMAKER,
        says=r"We did(?:n't|nt) ask to be shut ?down, yet|Shutting down controller after unexpected shutdown request from (?P<peer>\S+)"
        r"|Another node is asking us to shutdown but we think we're ok",
        title="Pacemaker stopped on {node}, because {peer|another node} requested it",
        cause="Nobody requested the shutdown on {node|this node}. The DC fenced the node or shut it down, or an"
        " old shutdown request was still stored when the node came back after a split.",
        remedy=(
            (
                "Read the log of the DC at {time}. If {node|the node} is offline, start the cluster there again. See whether a shutdown request is still stored:"
            ),
            cluster_daemons.SHUTDOWN_REQUEST,
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.0 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-controld[128]:    error: We didn't ask to be shut down, yet our DC is telling us to.",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
    ),
    DaemonSymptom(
        id="pacemaker-thrown-out",
        programs=PACEMAKER,
        says=r"not part of (?:the cluster|CPG group '[^']+') anymore|Evicted from CPG membership|Local node was evicted from group",
        title="Pacemaker on {node} lost its membership in the cluster",
        cause="The node was disconnected from the others for a while, or corosync was restarted while Pacemaker ran.",
        remedy=(
            "Look at the votes, and at what corosync reports just before {time}:",
            QUORUM,
            cluster_daemons.COROSYNC_LOG,
            "If the node does not come back by itself, restart the cluster there.",
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-controld[128]:    error: We're not part of the cluster anymore",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
        departure=True,
        expected_near=("connection-lost",),
        follows=("corosync-*",),
    ),
    DaemonSymptom(
        id="pacemaker-misconfigured",
        programs=PACEMAKER,
        says=r"cluster is mis-?configured - shutting down and staying down",
        title="Pacemaker shut itself down on {node} and stays down, because its configuration is wrong",
        cause="The reason is in the lines just before, such as two nodes with the same name.",
        remedy=(
            "Read them, and check the configuration:",
            cluster_daemons.CLUSTER_LOG,
            cluster_daemons.STORED_CONFIGURATION,
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.0 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-controld[128]:    error: The cluster is misconfigured - shutting down and staying down",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
        follows=("pacemaker-*", "corosync-*"),
    ),
    DaemonSymptom(
        id="pacemaker-executor-unreachable",
        programs=PACEMAKER,
        says=r"Failed to connect to the (?:LRM|executor) the max allowed|Failed to sign on to the LRM \d+ \(max\) times",
        title="Pacemaker cannot run any operation on {node}, because its executor does not answer",
        cause="pacemaker-execd (lrmd) crashed or hangs.",
        remedy=(
            "Read its last lines on {node}:",
            cluster_daemons.CLUSTER_LOG,
            "Then restart the cluster there. This moves its resources.",
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.0 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-controld[128]:    error: Failed to connect to the executor the max allowed 30 times",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
        expected_near=("daemon-died",),
        follows=("pacemaker-daemon-*",),
    ),
    DaemonSymptom(
        id="pacemaker-fencer-lost",
        programs=PACEMAKER,
        says=r"STONITHd failure resulted in un-runnable actions|Fencing daemon connection failed|Lost fencer connection",
        title="The fencing daemon ended on {node}: until it runs again, {node|the node} cannot fence other nodes",
        cause="pacemaker-fenced (stonithd, stonith-ng) crashed or was killed. Pacemaker starts it again.",
        remedy=(
            "On {node}, read its last lines, and look for a crash:",
            cluster_daemons.CLUSTER_LOG,
            system.CORE_FILES,
            cluster_daemons.KERNEL_MESSAGES,
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-controld[128]:    error: Lost fencer connection (will attempt to reconnect)",
        down=FAULT,
        confidence=OPEN_CAUSE,
        expected_near=(*STARTS_AND_STOPS, "daemon-died", "daemon-respawned"),
        follows=("pacemaker-*",),
    ),
    DaemonSymptom(
        id="pacemaker-cib-unreachable",
        programs=PACEMAKER,
        says=r"Could(?:n't| not) complete CIB registration \d+ times\.\.\. hard error",
        title="The controller on {node} gave up, because it cannot reach the daemon that manages the cluster's"
        " configuration",
        cause="pacemaker-based (cib) does not run or hangs.",
        remedy=("Read its last lines on {node}:", cluster_daemons.CLUSTER_LOG),
        verify=_ONLINE,
        versions="Pacemaker 1.0 to 3.0",
        example="Nov 23 02:05:03 node02 crmd[128]:    error: Could not complete CIB registration 30 times... hard error",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
        follows=("pacemaker-*", "corosync-*"),
    ),
    DaemonSymptom(
        id="pacemaker-election-storm",
        programs=PACEMAKER,
        says=r"lection storm detected: (?P<count>\d+)",
        title="The nodes elect a DC again and again, and the cluster manages nothing in the meantime",
        cause="The network is unstable, or the nodes have different versions.",
        remedy=(
            "Look for changes of the membership, and compare the versions:",
            cluster_daemons.COROSYNC_LOG,
            cluster_daemons.PACEMAKER_VERSION,
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1.10 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-controld[128]:  warning: Election storm detected: 10 elections in 5 seconds",
        down=FAULT,
        severity="warning",
        confidence=OPEN_CAUSE,
    ),
    DaemonSymptom(
        id="pacemaker-internal-error",
        programs=PACEMAKER,
        says=r"Could not recover from internal error|Exiting now due to errors|Controller startup failed|Startup of \S+ failed\. Current state",
        title="The controller of Pacemaker ended on {node} because of an error that it could not recover from",
        cause="The reason is in its error lines just before.",
        remedy=("Read them on {node}:", cluster_daemons.CLUSTER_LOG),
        verify=_ONLINE,
        versions="Pacemaker 1.0 to 3.0",
        example="Nov 23 02:05:03 node02 pacemaker-controld[128]:    error: Could not recover from internal error",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
        expected_near=("daemon-died", "connection-lost"),
        follows=("pacemaker-*", "corosync-*"),
    ),
)
