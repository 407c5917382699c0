"""Why corosync does not start, by its own words: exec/main.c, coroparse.c, totemconfig.c, votequorum.c of corosync 1.4 to 3.1."""

from ha_report.diagnosis.advice import QUORUM, cluster_daemons, system
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.daemon_symptom import DaemonSymptom

_COROSYNC = ("corosync", "openais")
_START = "Correct the file, the same on all nodes, then start the cluster on {node}."
_MEMBERS = ("All nodes must be listed as members:", QUORUM)

DAEMON_SYMPTOMS = (
    DaemonSymptom(
        id="corosync-strange-character",
        programs=_COROSYNC,
        # A key of icmap has at most 255 bytes, of few kinds; blanks that are none for isspace() become a part of it.
        says=r"(?<!\S)(?P<file>/[^\s:]+):(?P<line>\d+): Can't (?:store|add) key \"(?P<key>[^\"]*?)\"[^\"]*CS_ERR_(?:NAME_TOO_LONG|INVALID_PARAM)",
        title="corosync does not start on {node}: line {line} of {file} contains invalid characters, such as"
        " non-breaking spaces",
        cause="Such characters look like spaces, and often come from a web page from which the configuration"
        " was copied. corosync treats them as part of the setting's name.",
        remedy=(
            "Show the lines with such characters:",
            cluster_daemons.COROSYNC_NON_ASCII,
            "Type these lines again with plain spaces, on all nodes, then start the cluster on {node}.",
        ),
        verify=("The test of the file must report no error; it starts nothing:", cluster_daemons.COROSYNC_TEST),
        versions="corosync 2 to 3",
        example='Aug 03 10:02:11 node01 corosync[2130]: parser error: /etc/corosync/corosync.conf:16: Can\'t store key "nodelist.node.0.    ring0_addr"'
        " into icmap, returned error is CS_ERR_NAME_TOO_LONG",
        references=("https://github.com/corosync/corosync/issues/723",),
    ),
    DaemonSymptom(
        id="corosync-no-interface",
        programs=_COROSYNC,
        says=r"No interfaces defined|interface section bindnet is used together with nodelist|No valid name found for local host"
        r"|No nodelist defined or our node is not in the nodelist|No interface in totem configuration",
        title="corosync does not start on {node}: it finds no network interface with an address from its configuration",
        cause="The names or addresses of the nodes in corosync.conf match no address of this machine, or the"
        " network was not ready yet.",
        remedy=(
            "On {node}, compare the addresses of the node list with those of the machine; names must resolve (/etc/hosts):",
            cluster_daemons.COROSYNC_ADDRESSES,
            cluster_daemons.HOSTS_FILE,
            cluster_daemons.ADDRESSES,
            "Correct corosync.conf or /etc/hosts, the same on all nodes, then start the cluster there.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Nov 23 02:05:03 node01 corosync[840]:   [MAIN  ] parse error in config: No interfaces defined",
    ),
    DaemonSymptom(
        id="corosync-name-not-resolved",
        programs=_COROSYNC,
        says=r"totemip_parse: IP(?:v\d)? ?address of (?P<name>\S+) not resolvable|failed to parse node address '(?P<address>[^']+)'"
        r"|Unable to (?:parse|resolve) (?:node )?address (?P<third>\S+)",
        title="corosync does not start on {node}: the node name {name|{address|{third}}} in its configuration"
        " cannot be resolved",
        cause="Neither /etc/hosts nor DNS has the name, or DNS was not reachable yet while the machine booted.",
        remedy=(
            "On {node}, see which address the name resolves to:",
            cluster_daemons.RESOLVED_NODES,
            cluster_daemons.HOSTS_FILE,
            (
                "Add all nodes of the cluster to /etc/hosts on every node, or use addresses in corosync.conf. Then start the cluster on {node}."
            ),
        ),
        verify=_MEMBERS,
        versions="corosync 2 to 3",
        example="Nov 23 02:05:03 node01 corosync[840]:   [TOTEM ] totemip_parse: IPv4 address of node02 not resolvable",
    ),
    DaemonSymptom(
        id="corosync-loopback",
        programs=_COROSYNC,
        says=r"One of your ip addresses are now bound to localhost"
        r"|network interface \[(?P<address>127\.[\d.]+|::1)\] is now up|r\(0\) ip\(127\.[\d.]+\)",
        title="corosync on {node} uses the loopback address {address|127.0.0.1}, and cannot reach the other nodes",
        cause="The node's own name resolves to a loopback address in /etc/hosts, or the interface of the"
        " cluster network is down. Each node then forms its own cluster and considers the others offline.",
        remedy=(
            "On {node}, see which address its own name resolves to, and which addresses the machine has:",
            cluster_daemons.HOSTS_FILE,
            cluster_daemons.ADDRESSES,
            (
                "In /etc/hosts, give every node its address in the cluster network, the same on all nodes. Then restart the cluster on {node}. This stops its resources there."
            ),
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Oct 26 18:12:50 [1203] node01 corosync notice  [TOTEM ] The network interface [::1] is now up.",
        down="node",
    ),
    DaemonSymptom(
        id="corosync-key-too-short",
        programs=_COROSYNC,
        says=r"Could only read (?P<bits>\d+) bits of (?:minimum )?(?P<wanted>\d+) bits from (?P<file>\S+?)\.?(?:\s|$)",
        title="corosync does not start on {node}: its key {file} has only {bits} bits, and needs {wanted}",
        cause="The key was truncated when it was copied, or an older corosync created it.",
        remedy=(
            "On all nodes, compare the keys; they must be equal:",
            cluster_daemons.COROSYNC_KEY_SIZE,
            (
                "Copy the key of a running node to {node}. If no node has a longer key, create a new one with corosync-keygen, and copy it to all nodes while the cluster is stopped."
            ),
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Jun 18 10:11:12 node01 corosync[2743]: [MAIN  ] Could only read 1024 bits of minimum 2048 bits from /etc/corosync/authkey.",
    ),
    DaemonSymptom(
        id="corosync-key-unreadable",
        programs=_COROSYNC,
        says=r"Could not (?:open|read) (?P<file>\S*key\S*?): (?P<reason>[^|]*[^|\s])"
        r"|Can't (?:read|open)(?: file)? (?P<other>\S*key\S*?)(?: reason = \(|: )(?P<why>[^)|]*[^)|\s])"
        r"|Unable to (?:read|load) key(?:file)? (?P<third>\S+)",
        title="corosync does not start on {node}: it cannot read its key {file|{other|{third}}}",
        cause="{reason|{why|The file is missing or may not be read}}. All nodes need the same key, readable by root.",
        remedy=(
            "Look at the file on {node} and on a node that runs:",
            cluster_daemons.COROSYNC_KEY,
            "Copy the key of a running node to {node}, with owner root and mode 400. Then start the cluster there.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Jun 18 10:11:12 node01 corosync[2743]:   [MAIN  ] Could not open /etc/corosync/authkey: No such file or directory",
    ),
    DaemonSymptom(
        id="corosync-file-unreadable",
        programs=_COROSYNC,
        says=r"Could not (?:open|read) (?P<file>/\S+?): (?P<reason>[^|]*[^|\s])"
        r"|Can't (?:read|open)(?: file)? (?P<other>/\S+?)(?: reason = \(|: )(?P<why>[^)|]*[^)|\s])",
        title="corosync does not start on {node}: it cannot read {file|{other}}",
        cause="{reason|{why}}. The node was never added to the cluster, or the file was lost.",
        remedy=(
            "Look at the directory on {node} and on a node that runs:",
            cluster_daemons.COROSYNC_FOLDERS,
            "Copy the file of a running node to {node}. Then start the cluster there.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Jun 18 10:11:12 node01 corosync[2743]:   [MAIN  ] Can't read file /etc/corosync/corosync.conf: No such file or directory",
    ),
    DaemonSymptom(
        id="corosync-no-node-list",
        programs=_COROSYNC,
        says=r"nodelist or quorum\.expected_votes must be configured",
        title="corosync does not start on {node}: it has no valid node list and no expected_votes",
        cause="The quorum service needs the number of votes. A node list is valid only if one of its addresses"
        " belongs to this machine: /etc/hosts must not give the node's name a loopback address.",
        remedy=(
            "On {node}, compare the node list with the addresses of the machine:",
            cluster_daemons.COROSYNC_ADDRESSES,
            cluster_daemons.HOSTS_FILE,
            cluster_daemons.ADDRESSES,
            (
                "Add all nodes with their addresses to the section nodelist of corosync.conf, the same on all nodes. Then start the cluster on {node}."
            ),
        ),
        verify=_MEMBERS,
        versions="corosync 2 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [SERV  ] Service engine 'corosync_quorum' failed to load for reason"
        " 'configuration error: nodelist or quorum.expected_votes must be configured!'",
        references=("https://github.com/corosync/corosync/issues/336",),
    ),
    DaemonSymptom(
        id="corosync-quorum-settings",
        programs=_COROSYNC,
        says=r"failed to load for reason 'configuration error: (?P<reason>[^']*[^'!\s.])",
        title="corosync does not start on {node}, because its quorum settings are wrong: {reason}",
        cause="The quorum service stops at such an error, and corosync with it.",
        remedy=(
            "Look at the quorum section on {node}:",
            cluster_daemons.COROSYNC_QUORUM,
            _START,
        ),
        verify=_MEMBERS,
        versions="corosync 2 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [SERV  ] Service engine 'corosync_quorum' failed to load for reason"
        " 'configuration error: quorum.device.votes must be specified when not all nodes votes 1!'",
        follows=("corosync-no-node-list",),
    ),
    DaemonSymptom(
        id="corosync-quorum-device-settings",
        programs=_COROSYNC,
        says=r"configuration error: (?P<reason>(?:two_node and quorum device|quorum\.device)[^!']*[^!'\s.])",
        title="corosync on {node} does not use the quorum device, because its settings conflict: {reason}",
        cause="The vote of the quorum device is missing, so the cluster loses quorum after fewer node failures"
        " than planned.",
        remedy=(
            "Look at the quorum section on {node}:",
            cluster_daemons.COROSYNC_QUORUM,
            (
                "Remove the setting that the message names on all nodes. With a quorum device, two_node, last_man_standing and"
                " auto_tie_breaker must not be set."
            ),
        ),
        verify=("The quorum device must be listed with its vote:", QUORUM),
        versions="corosync 2 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [VOTEQ ] configuration error: two_node and quorum device cannot be configured at the same time!",
        follows=("corosync-quorum-settings",),
        down="fault",
    ),
    DaemonSymptom(
        id="corosync-quorum-options",
        programs=_COROSYNC,
        says=r"(?P<reason>two_node and auto_tie_breaker are both specified but are not compatible"
        r"|two_node has been disabled, please fix your corosync\.conf|Due to this ambiguity, corosync will fail to start"
        r"|auto_tie_breaker has been disabled\. Please fix)",
        title="Quorum options in corosync.conf on {node} conflict: {reason}",
        cause="corosync refuses to start, or turns one of the options off.",
        remedy=(
            "Look at the quorum section on {node}:",
            cluster_daemons.COROSYNC_QUORUM,
            "A cluster of two nodes needs two_node: 1 alone. " + _START,
        ),
        verify=_MEMBERS,
        versions="corosync 2 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [VOTEQ ] two_node and auto_tie_breaker are both specified but are not compatible.",
        down="fault",
    ),
    DaemonSymptom(
        id="corosync-node-id-twice",
        programs=_COROSYNC,
        says=r"Nodeid (?P<number>\d+)\b.{0,600} appears twice in corosync\.conf",
        title="corosync does not start on {node}: its configuration gives two nodes the node ID {number}",
        cause="The entry of a node was copied, and its nodeid was not changed.",
        remedy=(
            "Look at the node IDs:",
            cluster_daemons.COROSYNC_NODES,
            "Give each node its own nodeid. " + _START,
        ),
        verify=_MEMBERS,
        versions="corosync 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [MAIN  ] parse error in config: Nodeid 1 (node01, node02) appears twice in corosync.conf",
    ),
    DaemonSymptom(
        id="corosync-timeout-setting",
        programs=_COROSYNC,
        says=r"The (?P<name>[a-z ]+) (?:timeout )?parameter \((?P<value>\d+) ?(?:ms)?\) (?:may not be less th[ae]n|must be at ?least) (?:join timeout )?(?:\((?P<limit>\d+ ms)\)|(?P<relation>[\d.]+ \* token))",
        title="corosync does not start on {node}: the {name} in its configuration is {value} ms, but must be at"
        " least {limit|{relation}}",
        cause="Somebody set a timeout by hand that does not fit the other timeouts.",
        remedy=(
            "Look at the timeouts on {node}:",
            cluster_daemons.COROSYNC_TIMES,
            "Set only token, and leave out consensus, join and hold: they follow from it. " + _START,
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [MAIN  ] parse error in config: The consensus timeout parameter (1000 ms)"
        " must be atleast 1.2 * token (3000 ms).",
    ),
    DaemonSymptom(
        id="corosync-quorum-provider",
        programs=_COROSYNC,
        says=r"Quorum provider: (?P<provider>\S+) failed to initialize|Unable to load quorum provider (?P<other>\S+)"
        r"|failed to load for reason '(?P<reason>[^']+)'|Service failed to load '(?P<service>[^']+)'",
        title="corosync does not start on {node}: its {provider|{other|{service|quorum service}}} cannot be loaded",
        cause="{reason|The section quorum of corosync.conf is wrong or incomplete}.",
        remedy=(
            "Read the lines before this message, and look at the section on {node}:",
            cluster_daemons.COROSYNC_LOG,
            cluster_daemons.COROSYNC_QUORUM,
            "The provider must be corosync_votequorum. " + _START,
        ),
        verify=_MEMBERS,
        versions="corosync 2 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [QUORUM] Quorum provider: corosync_votequorum failed to initialize.",
        confidence=OPEN_CAUSE,
        stated_in="reason",
        follows=("corosync-*",),
    ),
    DaemonSymptom(
        id="corosync-newer-configuration",
        programs=_COROSYNC,
        says=r"Received config version \((?P<theirs>\d+)\) is different (?:th[ae]n )?(?:my )?config version \((?P<mine>\d+)\)",
        title="corosync stopped on {node}: its corosync.conf has version {mine}, and that of the other nodes version {theirs}",
        cause="The configuration was changed while this node was down, or was not copied to all nodes.",
        remedy=(
            "Compare the files on all nodes:",
            cluster_daemons.COROSYNC_CONFIG_VERSION,
            "Copy the file with the highest version to the other nodes. Then start the cluster on {node}.",
        ),
        verify=_MEMBERS,
        versions="corosync 2 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [CMAP  ] Received config version (5) is different than my config version (4)! Exiting",
    ),
    DaemonSymptom(
        id="corosync-already-running",
        programs=_COROSYNC,
        says=r"Another Corosync instance is already running",
        title="A second corosync did not start on {node}, because corosync already runs there",
        cause="It was started both by hand and by systemd, or an old process is left over.",
        remedy=("See which process runs, and who started it:", cluster_daemons.COROSYNC_PROCESSES),
        verify=_MEMBERS,
        versions="corosync 2.4 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [MAIN  ] Another Corosync instance is already running.",
        down="fault",
        severity="warning",
    ),
    DaemonSymptom(
        id="corosync-folder",
        programs=_COROSYNC,
        says=r"Cannot chdir to (?:run|state) directory (?P<folder>\S+?)\.?\s|(?:Required|State) directory (?:not present )?(?P<missing>/\S+?)\.?(?:\s|$)",
        title="corosync does not start on {node}: its directory {folder|{missing}} is missing or cannot be used",
        cause="The directory was deleted or has wrong permissions, or SELinux forbids its use.",
        remedy=(
            "Look at the directories on {node}:",
            cluster_daemons.COROSYNC_FOLDERS,
            "Create the directory with owner root and mode 700, or install the package corosync again.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [MAIN  ] Cannot chdir to state directory /var/lib/corosync. No such file or directory",
    ),
    DaemonSymptom(
        id="corosync-cannot-write",
        programs=_COROSYNC,
        says=r"Couldn't (?:store new ring id \S+ to stable storage|(?:write|create) ringid file)(?:.*?(?P<reason>No space left on device|Read-only file system|Permission denied))?",
        title="corosync ended on {node}: it cannot write to /var/lib/corosync",
        cause="{reason|The file system is full or read-only, or the directory has wrong permissions}.",
        remedy=(
            "Look at the file system on {node}:",
            system.FREE_SPACE,
            system.FREE_INODES,
            system.MOUNTS_READ_ONLY,
            "Make room or repair the file system. Then start the cluster on {node}.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [MAIN  ] Couldn't store new ring id 1f4 to stable storage (No space left on device)",
        confidence=OPEN_CAUSE,
        stated_in="reason",
    ),
    DaemonSymptom(
        id="corosync-network-layer",
        programs=_COROSYNC,
        says=r"(?P<reason>Can't initialize TOTEM layer|bind token socket failed|Unable to create sockets, exiting"
        r"|Unable to bind the socket to receive multicast packets|knet_handle_new failed|crypto library .* could not be loaded)",
        title="corosync does not start on {node}, because it cannot open its network: {reason}",
        cause="The address is not active on this machine yet, another process uses the port, or a library of"
        " the transport is missing.",
        remedy=(
            "On {node}, look for the address and the port:",
            cluster_daemons.ADDRESSES,
            cluster_daemons.COROSYNC_PORTS,
            cluster_daemons.COROSYNC_LOG,
            "If the address was not ready at boot, have corosync start after network-online.target.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [MAIN  ] Can't initialize TOTEM layer",
        confidence=OPEN_CAUSE,
        follows=("corosync-*",),
    ),
    DaemonSymptom(
        id="corosync-configuration-error",
        programs=_COROSYNC,
        says=r"parse error in \w+: (?!Can't open logfile)(?P<reason>.*[^.\s])|parser error: (?P<other>.*[^.\s])",
        title="corosync does not start on {node}, because its configuration has an error: {reason|{other}}",
        cause="corosync.conf has a typing error or a value out of range, or lacks a section that it needs.",
        remedy=(
            "Test the file on {node}; this starts nothing:",
            cluster_daemons.COROSYNC_TEST,
            _START,
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [MAIN  ] parse error in config: Missing closing brace",
        follows=("corosync-*",),
    ),
    DaemonSymptom(
        id="corosync-ended-at-start",
        programs=_COROSYNC,
        says=r"Corosync Cluster Engine exiting with status (?P<status>[1-9]\d*) at",
        title="corosync ended on {node} because of an error, with status {status}",
        cause="The reason is in the lines before this one.",
        remedy=("Read these lines on {node}:", cluster_daemons.COROSYNC_LOG, cluster_daemons.COROSYNC_TEST),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Apr 06 17:56:17 node01 corosync[6423]:   [MAIN  ] Corosync Cluster Engine exiting with status 20 at service.c:356",
        confidence=OPEN_CAUSE,
        restates=True,
        follows=("corosync-*",),
    ),
)
