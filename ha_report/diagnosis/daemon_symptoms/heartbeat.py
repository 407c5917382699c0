"""Why Heartbeat does not start, ends or reboots a node: heartbeat.c, config.c, auth.c, hb_resource.c, lib/plugins/HBcomm of 2.1 to 3.0.

Failed scripts of haresources are findings of ha_report.diagnosis.rules.haresources.
"""

from ha_report.diagnosis.advice import cluster_daemons, show_links, system
from ha_report.diagnosis.advice.symptom_steps import Wanted
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.daemon_symptom import FAULT, NODE_DOWN, DaemonSymptom

_HEARTBEAT = ("heartbeat",)
_RUNS = (
    "The log must show that heartbeat starts, and the state of both nodes as active:",
    cluster_daemons.HEARTBEAT_LOG,
)

DAEMON_SYMPTOMS = (
    DaemonSymptom(
        id="heartbeat-reboot",
        programs=_HEARTBEAT,
        says=r"Rebooting system\. +Reason: (?:\S*/)?(?P<daemon>[^\s/]+)",
        title="heartbeat rebooted {node} on purpose at {time}, because its {daemon} had ended",
        cause='With "crm on" in ha.cf, Heartbeat reboots the machine when one of its daemons ends unexpectedly.'
        " The last lines of {daemon} before that have the reason.",
        remedy=(
            "Read the errors in the log of {node} before {time}:",
            cluster_daemons.HEARTBEAT_LOG,
            cluster_daemons.HEARTBEAT_SETTINGS,
            'Correct the cause. With "crm respawn" in ha.cf, Heartbeat restarts the daemon instead of rebooting the machine.',
        ),
        verify=_RUNS,
        versions="Heartbeat 2.1 to 3.0",
        example="heartbeat[2210]: 2011/11/23_02:05:03 EMERG: Rebooting system.  Reason: /usr/lib/heartbeat/crmd",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
    ),
    DaemonSymptom(
        id="heartbeat-account-missing",
        programs=_HEARTBEAT,
        says=r"Invalid (?P<kind>group|user)(?: id)? name \[(?P<name>[^\]]+)\]|Bad (?:gid|uid) list \[(?P<other>[^\]]+)\]|entry for user (?P<user>\S+) not found",
        title="heartbeat does not start on {node}: the machine has no {kind|user or group} {name|{other|{user}}}",
        cause="The installation scripts of the package create the group haclient and the user hacluster. If"
        " Heartbeat was compiled by hand, they must be created by hand, too.",
        remedy=(
            "On {node}, look for both:",
            cluster_daemons.CLUSTER_GROUP,
            cluster_daemons.CLUSTER_USER,
            "Create what is missing (groupadd haclient; useradd -g haclient hacluster), the same on all nodes. Then start heartbeat.",
        ),
        verify=_RUNS,
        versions="Heartbeat 2.1 to 3.0",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: Invalid group name [haclient]",
    ),
    DaemonSymptom(
        id="heartbeat-node-not-configured",
        programs=_HEARTBEAT,
        says=r"Current node \[(?P<name>[^\]]*)\] not in configuration",
        title="heartbeat does not start on {node}: ha.cf has no node {name}",
        cause='The name in a "node" line must be the name that uname -n prints, with or without the domain.',
        remedy=(
            "Compare the names:",
            cluster_daemons.HOST_NAME,
            cluster_daemons.HEARTBEAT_NODES,
            "Correct the line in ha.cf on all nodes. Then start heartbeat.",
        ),
        verify=_RUNS,
        versions="Heartbeat 1 to 3.0",
        example="heartbeat: 2006/05/02_10:00:00 ERROR: Current node [node02.example.com] not in configuration!",
    ),
    DaemonSymptom(
        id="heartbeat-key",
        programs=_HEARTBEAT,
        says=r"(?P<reason>Bad permissions on keyfile|Cannot open keyfile|Missing auth directive in keyfile|Auth Key \[\d+\] not found in keyfile"
        r"|Invalid authtype|No authentication specified|Auth method \[\w+\] requires a key|Invalid auth line)",
        title="heartbeat does not start on {node}, because of its key file /etc/ha.d/authkeys: {reason}",
        cause="The file must exist, belong to root with mode 600, and contain a key with its method.",
        remedy=(
            "Look at the file on {node} and on the other node:",
            cluster_daemons.HEARTBEAT_KEY,
            "Copy it from the other node, or give it mode 600. Then start heartbeat.",
        ),
        verify=_RUNS,
        versions="Heartbeat 1 to 3.0",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: Bad permissions on keyfile [/etc/ha.d/authkeys], 600 recommended.",
    ),
    DaemonSymptom(
        id="heartbeat-keys-differ",
        programs=_HEARTBEAT,
        says=r"failed authentication|Invalid authentication type \[",
        title="heartbeat on {node} rejects packets of another node: their keys (/etc/ha.d/authkeys) differ",
        cause="Nodes with different keys cannot see each other. Another cluster on the same address and port"
        " has the same effect.",
        remedy=(
            "Compare the keys of both nodes:",
            cluster_daemons.HEARTBEAT_KEY_SUM,
            "Use the same file on both, and restart heartbeat.",
        ),
        verify=_RUNS,
        versions="Heartbeat 1 to 3.0",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: Invalid authentication type [2] in message!",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
        lasting=True,
    ),
    DaemonSymptom(
        id="heartbeat-same-uuid",
        programs=_HEARTBEAT,
        says=r"nodename (?P<first>\S+) uuid changed to (?P<second>\S+)",
        title="Two nodes have the same UUID, so heartbeat on {node} takes them for one",
        cause="{first} and {second} have the same file hb_uuid, most often because one machine is a clone of the other.",
        remedy=(
            "Compare the files of both nodes:",
            cluster_daemons.HEARTBEAT_UUID_SUM,
            "Stop heartbeat on the clone, which interrupts what runs there. Remove the file there: heartbeat makes a new one when it starts.",
        ),
        verify=_RUNS,
        versions="Heartbeat 2 to 3.0",
        example="Nov 23 02:01:35 node01 heartbeat: [2515]: WARN: nodename node01 uuid changed to node02",
        down=FAULT,
        confidence="likely",
        least=2,  # a node that was renamed causes one
    ),
    DaemonSymptom(
        id="heartbeat-link",
        programs=_HEARTBEAT,
        says=r"interface \[(?P<interface>[^\]]+)\] does not exist|[Uu]nable to bind socket(?:.*Giving up)?|: cannot open (?P<medium>\w+ \S+)",
        title="heartbeat on {node} cannot open its link {interface|{medium|}}",
        cause="The interface in ha.cf does not exist or was not ready yet, or another process uses the port.",
        remedy=(
            "Compare the links in ha.cf with the interfaces of {node}:",
            cluster_daemons.HEARTBEAT_SETTINGS,
            cluster_daemons.ADDRESSES,
            "Correct the name of the interface in ha.cf. Then start heartbeat.",
        ),
        verify=("All links must be up:", Wanted(show_links)),
        versions="Heartbeat 1 to 3.0",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: ucast: interface [eth1] does not exist",
        confidence=OPEN_CAUSE,
        stated_in="interface",
    ),
    DaemonSymptom(
        id="heartbeat-configuration-error",
        programs=_HEARTBEAT,
        says=r"(?P<reason>No heartbeat media defined|no nodes defined|Illegal configuration directive \[[^\]]*\]|Cannot open config file:? ?\[[^\]]*\]"
        r"|Cannot open resources file \[[^\]]*\]|Bad nodename in \S+ \[[^\]]*\]|Client child command \[[^\]]*\] is not (?:executable|full pathname)"
        r"|Cannot load comm plugin \S+|Illegal \w+ \[[^\]]*\] in config file|(?:Dead|Initial dead) time \[\d+\] is (?:too small|smaller)[^|]*"
        r"|R1 style resource management conflicts with +autojoin set|Invalid \w+ directive \[[^\]]*\])",
        title="heartbeat does not start on {node}, because its configuration has an error: {reason}",
        cause="The files are /etc/ha.d/ha.cf and /etc/ha.d/haresources. They must be the same on all nodes.",
        remedy=(
            "Look at the settings:",
            cluster_daemons.HEARTBEAT_SETTINGS,
            "Correct the directive that the message names, on all nodes. Then start heartbeat.",
        ),
        verify=_RUNS,
        versions="Heartbeat 1 to 3.0",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: Illegal configuration directive [deadtme]",
        follows=("heartbeat-account-missing",),
    ),
    DaemonSymptom(
        id="heartbeat-not-started",
        programs=_HEARTBEAT,
        says=r"[Hh]eartbeat not started|[Cc]onfiguration error, heartbeat not started|Authentication configuration error",
        title="heartbeat does not start on {node}, because its configuration is wrong",
        cause="The error lines just before show the line or setting that is wrong.",
        remedy=("Read them on {node}:", cluster_daemons.HEARTBEAT_LOG, cluster_daemons.HEARTBEAT_SETTINGS),
        verify=_RUNS,
        versions="Heartbeat 1 to 3.0",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: Configuration error, heartbeat not started.",
        confidence=OPEN_CAUSE,
        follows=("heartbeat-*",),
    ),
    DaemonSymptom(
        id="heartbeat-hears-nothing",
        programs=_HEARTBEAT,
        says=r"No local heartbeat\. Forcing (?:restart|shutdown)",
        title="heartbeat restarted itself on {node}, because it did not receive its own heartbeats for too long",
        cause="The machine was not responding: it was overloaded, its disk was blocked, or its virtual machine"
        " was paused.",
        remedy=(
            "On {node}, look at the kernel's messages and the load:",
            cluster_daemons.KERNEL_MESSAGES,
            system.UPTIME,
        ),
        verify=_RUNS,
        versions="Heartbeat 1 to 3.0",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: No local heartbeat. Forcing restart.",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
    ),
    DaemonSymptom(
        id="heartbeat-stop-failed",
        programs=("ResourceManager", *_HEARTBEAT),
        says=r"Resource STOP failure|Killing heartbeat ungracefully",
        title="heartbeat on {node} could not stop its resources, so it reboots the machine",
        cause="Otherwise, both nodes might run them at the same time. The lines just before name the script"
        " that failed.",
        remedy=(
            "Read the errors in the log of {node}:",
            cluster_daemons.HEARTBEAT_LOG,
            "Correct why the script cannot stop its resource.",
        ),
        verify=_RUNS,
        versions="Heartbeat 1 to 3.0, haresources",
        example="ResourceManager(default)[57922]:\t2018/02/28_03:12:45 CRIT: Resource STOP failure. Reboot required!",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
    ),
    DaemonSymptom(
        id="heartbeat-active-twice",
        programs=_HEARTBEAT,
        says=r"Both machines own (?:our|foreign) resources",
        title="Both nodes run the same resources, as heartbeat on {node} reports: shared data may be damaged",
        cause="The nodes could not see each other for a while, and no STONITH device made sure that only one of"
        " them kept running.",
        remedy=(
            "See which services, addresses and file systems are active on both nodes:",
            cluster_daemons.HEARTBEAT_RESOURCES,
            cluster_daemons.ADDRESSES,
            system.MOUNTS,
            "Decide which node has the right data, and stop heartbeat on the other node. This stops its resources. Then check the data.",
        ),
        verify=("Each resource must be active on one node only.",),
        versions="Heartbeat 1 to 3.0, haresources",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: Both machines own our resources!",
        down=FAULT,
        confidence=OPEN_CAUSE,
    ),
    DaemonSymptom(
        id="heartbeat-active-nowhere",
        programs=_HEARTBEAT,
        says=r"No one owns (?:our local|foreign) resources",
        title="No node runs the resources of the cluster, as heartbeat on {node} reports",
        cause="A takeover failed. The lines of ResourceManager before that have the reason.",
        remedy=("Read the errors on both nodes:", cluster_daemons.HEARTBEAT_LOG),
        verify=("Each resource must be active on one node.",),
        versions="Heartbeat 1 to 3.0, haresources",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: No one owns our local resources!",
        down=FAULT,
        confidence=OPEN_CAUSE,
        follows=("heartbeat-*",),
    ),
    DaemonSymptom(
        id="heartbeat-cable",
        programs=_HEARTBEAT,
        says=r"Is a cable unplugged on (?P<link>\S+ \S+)\?|Write timeout on (?P<other>\S+ \S+?)\.?(?:\s|$)|Exiting due to persistent errors",
        title="heartbeat on {node} cannot send over its link {link|{other|}}",
        cause="A cable, a switch or an interface has a fault.",
        remedy=("On {node}, look at the interfaces:", cluster_daemons.INTERFACE_ERRORS),
        verify=("All links must be up:", Wanted(show_links)),
        versions="Heartbeat 1 to 3.0",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: Is a cable unplugged on bcast eth1?",
        down=FAULT,
        severity="warning",
        confidence=OPEN_CAUSE,
        needs_network=True,
    ),
    DaemonSymptom(
        id="heartbeat-garbled-message",  # lib/clplumbing/cl_msg.c of cluster-glue
        programs=_HEARTBEAT,
        says=r"NV failure \((?:msgfromsteam|string2msg\w*)\)",
        title="heartbeat on {node} dropped a garbled message that it could not parse",
        cause="Two scripts wrote to its FIFO at the same time, so that their messages were mixed, or a link damaged the message."
        " A request in it, such as one to take over resources, is lost.",
        remedy=(
            "See whether it happens again and again, and whether each resource runs on exactly one node:",
            cluster_daemons.HEARTBEAT_LOG,
            cluster_daemons.HEARTBEAT_RESOURCES,
        ),
        verify=("Each resource must be active on one node.",),
        versions="Heartbeat 1 to 3.0",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: NV failure (msgfromsteam): [t=status]",
        down=FAULT,
        severity="warning",
        confidence=OPEN_CAUSE,
    ),
    DaemonSymptom(
        id="heartbeat-foreign-node",  # process_clustermsg() in heartbeat.c
        programs=_HEARTBEAT,
        says=r"bad node \[(?P<other>[^\]]{1,255})\] in message",
        title="heartbeat on {node} drops the messages of {other}, which is not a node in its ha.cf",
        cause="Another cluster uses the same network, port and key, or {other} is missing in ha.cf, or has another name there.",
        remedy=(
            "See which nodes are configured. Add it if it belongs to this cluster; else give each cluster its own udpport and key:",
            cluster_daemons.HEARTBEAT_NODES,
        ),
        verify=_RUNS,
        versions="Heartbeat 1 to 3.0",
        example="Feb 08 02:59:36 node02 heartbeat: [39893]: ERROR: process_status_message: bad node [other01] in message",
        down=FAULT,
        severity="warning",
        confidence=OPEN_CAUSE,
    ),
)
