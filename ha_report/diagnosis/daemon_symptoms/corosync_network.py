"""Why corosync's nodes do not hear each other: totemsrp.c, totemconfig.c, totemudp*.c, totemknet.c of corosync 1.4 to 3.1, knet.

Links that go down, pauses of a host and nodes that are lost are findings of ha_report.diagnosis.rules.network and .nodes.
"""

from ha_report.diagnosis.advice import COROSYNC_FILES, LINKS, QUORUM, cluster_daemons, system
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.daemon_symptom import FAULT, NODE_DOWN, STARTS_AND_STOPS, DaemonSymptom

_COROSYNC = ("corosync", "openais")
_MEMBERS = ("All nodes must be listed as members:", QUORUM)
_COMPARE_KEYS = "Compare the keys and the crypto settings of all nodes; the first sum must be the same everywhere:"

DAEMON_SYMPTOMS = (
    DaemonSymptom(
        id="corosync-no-multicast-address",
        programs=_COROSYNC,
        says=r"No multicast address specified|Can't autogenerate multicast address",
        title="corosync does not start on {node}: its configuration has no multicast address",
        cause="The transport udp needs mcastaddr. corosync 2 can also compute one from cluster_name.",
        remedy=(
            "See which transport is set:",
            cluster_daemons.COROSYNC_CRYPTO,
            "Set mcastaddr or cluster_name, or use the transport udpu. The file must be the same on all nodes.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Nov 23 02:01:35 node01 corosync[1234]:   [MAIN  ] Can't autogenerate multicast address",
    ),
    DaemonSymptom(
        id="corosync-crypto-differs",
        programs=_COROSYNC,
        says=r"Incoming packet has different (?P<what>crypto|hash) type|unsupported version \d+\.* *Ignoring|bad magic number"
        r"|Unsupported incoming packet|features not supported by this version of corosync",
        title="corosync on {node} rejects packets of another node: its version or its {what|crypto} settings differ",
        cause="The nodes sign or encrypt their messages in different ways, so they cannot see each other."
        " Corosync 1 and 2 are not compatible, nor are 2 and 3.",
        remedy=(
            "Compare the versions and the settings of all nodes:",
            cluster_daemons.COROSYNC_VERSION,
            cluster_daemons.COROSYNC_CRYPTO,
            COROSYNC_FILES,
            (
                "Use the same major version, key and crypto settings on all nodes. To change the major version, stop the cluster on all nodes first. If the packets come from another cluster, use another port for this cluster."
            ),
        ),
        verify=_MEMBERS,
        versions="corosync 2 to 3",
        example="Nov 23 02:05:03 corosync [TOTEM ] Incoming packet has different crypto type. Rejecting",
        lasting=True,
        down=NODE_DOWN,
    ),
    DaemonSymptom(
        id="corosync-keys-differ",
        programs=_COROSYNC,
        says=r"Digest does not match|Received message has invalid digest|Unable to decrypt packet from|Invalid packet data|crypto: Incorrect packet size",
        title="corosync on {node} rejects packets of another node: their keys or crypto settings differ",
        cause="The signature of the packets does not match the key of {node|this node}. Nodes with different"
        " keys (/etc/corosync/authkey) cannot see each other. Another cluster on the same network and"
        " port has the same effect.",
        remedy=(
            _COMPARE_KEYS,
            COROSYNC_FILES,
            cluster_daemons.COROSYNC_CRYPTO,
            (
                "Copy the key and corosync.conf of a running node to the node that differs, then restart the cluster there. This stops its resources on that node. If the packets come from another cluster, use another port for this cluster."
            ),
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Jun 18 10:15:12 node01 corosync[2799]: [KNET  ] nsscrypto: Digest does not match",
        confidence=OPEN_CAUSE,
        lasting=True,
        down=NODE_DOWN,
        follows=("corosync-crypto-differs",),
    ),
    DaemonSymptom(
        id="corosync-cannot-form",
        programs=_COROSYNC,
        says=r"Totem is unable to form a cluster because of an operating system or network fault(?: \(reason: (?P<reason>[^)]*)\))?",
        title="corosync on {node} cannot form a cluster: it does not receive its own packets",
        cause="{reason|Most often the firewall of the node blocks the packets, or the interface of the cluster network is down}.",
        remedy=(
            "On {node}, look at the firewall, the addresses and the links:",
            cluster_daemons.FIREWALL,
            cluster_daemons.ADDRESSES,
            LINKS,
            "Open UDP ports 5404 to 5412 between the nodes. If the switch blocks multicast, use the transport knet or udpu.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Jun 18 10:15:12 node01 corosync[2799]:   [MAIN  ] Totem is unable to form a cluster because of an operating system or"
        " network fault. The most common cause of this message is that the local firewall is configured improperly.",
        confidence=OPEN_CAUSE,
        follows=("corosync-interface-down", "corosync-loopback", "corosync-send-failed"),
        down=NODE_DOWN,
        needs_network=True,
    ),
    DaemonSymptom(
        id="corosync-interface-down",
        programs=_COROSYNC,
        says=r"The network interface is down|interface .* went down",
        title="The network interface of the cluster was down on {node}",
        cause="It was taken down, or had no address yet when corosync started at boot. corosync uses the loopback address in the"
        " meantime, and the node is disconnected from the others.",
        remedy=(
            "On {node}, see which interface lost its address:",
            cluster_daemons.ADDRESSES,
            cluster_daemons.KERNEL_MESSAGES,
            "Bring the interface up again. Never take it down while the cluster runs.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 2",
        example="Jun 18 10:15:12 node01 corosync[2799]:   [TOTEM ] The network interface is down.",
        down=NODE_DOWN,
        follows=("corosync-loopback",),
        expected_near=("stack-stopping",),
        needs_network=True,
    ),
    DaemonSymptom(
        id="corosync-send-failed",
        programs=_COROSYNC,
        says=r"sendmsg\((?:ucast|mcast)\) failed(?: \(non-critical\))?(?:: (?P<reason>[^(|]*[^(|\s]))?",
        title="corosync on {node} cannot send to the other nodes: {reason|the network refuses its packets}",
        cause="A firewall on {node} forbids it (Operation not permitted), or no interface leads to the other"
        " nodes (Network is unreachable).",
        remedy=(
            "On {node}, look at the firewall and the addresses:",
            cluster_daemons.FIREWALL,
            cluster_daemons.ADDRESSES,
            "Allow UDP ports 5404 to 5412 between the nodes.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Jun 18 10:15:12 node01 corosync[2799]:   [TOTEM ] sendmsg(ucast) failed (non-critical): Operation not permitted (1)",
        down=NODE_DOWN,
        severity="warning",
        confidence=OPEN_CAUSE,
        stated_in="reason",
        expected_near=STARTS_AND_STOPS,
        needs_network=True,
    ),
    DaemonSymptom(
        id="corosync-nothing-received",
        programs=_COROSYNC,
        says=r"\bFAILED TO RECEIVE\b",
        title="corosync on {node} does not receive the messages of the other nodes, and leaves the membership",
        cause="Multicast is blocked, packets are lost, or the network is overloaded.",
        remedy=(
            "Look at the links and at lost packets, on all nodes:",
            LINKS,
            cluster_daemons.INTERFACE_ERRORS,
            "Repair the network, or use the transport knet or udpu, which need no multicast.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Jun 18 10:15:12 node01 corosync[2799]:   [TOTEM ] FAILED TO RECEIVE",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
        needs_network=True,
    ),
    DaemonSymptom(
        id="corosync-packets-lost",
        programs=_COROSYNC,
        says=r"Retransmit List: *[0-9a-f]",
        title="Messages between the nodes are lost: corosync on {node} requests them again and again",
        cause="The network loses packets, its MTU is wrong, or a node is too slow to process them. If this"
        " continues, nodes can lose their membership.",
        remedy=(
            "Look for lost packets on all nodes, and for different MTUs:",
            cluster_daemons.INTERFACE_ERRORS,
            LINKS,
            (
                "Repair the network: the same MTU everywhere, no overloaded node or switch. If multicast is unreliable, use the transport"
                " knet or udpu."
            ),
        ),
        verify=("This must show no new lines:", cluster_daemons.COROSYNC_LOG),
        versions="corosync 1 to 3",
        example="Jul 01 10:36:42 node01 corosync[2799]:   [TOTEM ] Retransmit List: 4a1 4a2 4a3 4a4 4a5",
        down=FAULT,
        severity="warning",
        confidence=OPEN_CAUSE,
        least=4,
        needs_network=True,
    ),
    DaemonSymptom(
        id="corosync-mtu",
        programs=_COROSYNC,
        says=r"possible MTU misconfiguration detected\. kernel is reporting MTU: (?P<mtu>\d+) bytes for host (?P<nodeid>\d+) link (?P<link>\d+)"
        r"|Aborting PMTUD process: Too many attempts",
        title="Large packets of {node} do not reach {peer|another node}: the MTU of the network is smaller than"
        " that of the interface",
        cause="Jumbo frames are enabled on one side only, or a VPN or VLAN in between has a smaller MTU.",
        remedy=(
            "Compare the MTU of the interfaces of the cluster network on all nodes:",
            cluster_daemons.INTERFACES,
            LINKS,
            "Set the same MTU on the interfaces and switches.",
        ),
        verify=("All links must be connected:", LINKS),
        versions="corosync 3 (knet)",
        example="Jun 18 10:15:12 node01 corosync[2799]:   [KNET  ] pmtud: possible MTU misconfiguration detected. kernel is reporting MTU:"
        " 9000 bytes for host 2 link 0 but the other node is not acknowledging packets of this size.",
        down=FAULT,
        severity="warning",
        confidence=OPEN_CAUSE,
    ),
    DaemonSymptom(
        id="corosync-foreign-address",
        programs=_COROSYNC,
        says=r"Packet rejected from (?P<address>[\d.]+|[\da-fA-F:]+?)(?::\d+)?(?:\s|$)",
        title="corosync on {node} rejects packets from {address}, which is not the address of a node in its"
        " configuration",
        cause="A node sends from another address than corosync.conf has for it: a second address on the"
        " interface, NAT, or another route. This node therefore considers that node offline.",
        remedy=(
            "Compare the addresses in the configuration with those of the nodes:",
            cluster_daemons.COROSYNC_ADDRESSES,
            cluster_daemons.ADDRESSES,
            "Set ringX_addr to the address that the node sends from.",
        ),
        verify=_MEMBERS,
        versions="corosync 3 (knet)",
        example="Jun 18 10:15:12 node01 corosync[2799]:   [KNET  ] rx: Packet rejected from 10.1.0.7:5405",
        lasting=True,
        down=NODE_DOWN,
        severity="warning",
    ),
    DaemonSymptom(
        id="corosync-killed-by-node",
        programs=_COROSYNC,
        says=r"Killed by node (?P<nodeid>\d+) ?: (?P<reason>.*\S)",
        title="corosync ended on {node}, because {peer} requested it: {reason}",
        cause="Somebody ran corosync-cfgtool -k, or the other node found this node in an invalid state.",
        remedy=("Read the log of {peer} at {time}. Then start the cluster on {node} again.",),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Jun 18 10:15:12 node01 corosync[2799]:   [CFG   ] Killed by node 2 : killed by cman",
        down=NODE_DOWN,
    ),
    DaemonSymptom(
        id="corosync-watchdog",
        programs=_COROSYNC,
        says=r"NOT tickling the watchdog|resource \"(?P<resource>[^\"]+)\" failed!",
        title="The watchdog is about to reset {node}: a resource that corosync itself monitors failed",
        cause="The section resources of corosync.conf has limits, such as for memory or load, and one of them"
        " was exceeded.",
        remedy=(
            "Look at this section and at the load of {node}:",
            cluster_daemons.COROSYNC_WATCHED,
            system.UPTIME,
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Jun 18 10:15:12 node01 corosync[2799]:   [WD    ] NOT tickling the watchdog!",
        down=NODE_DOWN,
    ),
    DaemonSymptom(
        id="corosync-user-refused",
        programs=_COROSYNC,
        says=r"Denied connection attempt from (?P<user>\d+):(?P<group>\d+)",
        title="corosync on {node} refuses a program that runs as user ID {user}",
        cause="Only root and the users in /etc/corosync/uidgid.d may connect to corosync. The package pacemaker"
        " adds its user hacluster there. If this program is Pacemaker, the cluster cannot work on that"
        " node.",
        remedy=(
            "On {node}, compare the user with that of Pacemaker:",
            cluster_daemons.CLUSTER_USER,
            cluster_daemons.COROSYNC_USERS,
            "If it is the user of Pacemaker, install the package pacemaker again, and restart the cluster there.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Apr  2 19:17:27 node01 corosync[12199]:   [MAIN  ] Denied connection attempt from 189:189",
        down=FAULT,
        severity="warning",
    ),
    DaemonSymptom(
        id="corosync-reload-refused",
        programs=_COROSYNC,
        says=r"Unable to reload config file: (?P<reason>.*\S)|(?:Crypto configuration|Configuration) is not valid: (?P<error>.*\S)",
        title="corosync on {node} rejected the changed configuration and keeps the old one",
        cause="{reason|{error}}.",
        remedy=(
            "Test the file on {node}; this starts nothing:",
            cluster_daemons.COROSYNC_TEST,
            "Correct the file on all nodes. Some settings need a restart of the cluster, one node after the other.",
        ),
        verify=_MEMBERS,
        versions="corosync 2 to 3",
        example="Jun 18 10:15:12 node01 corosync[2799]:   [CFG   ] Unable to reload config file: parse error in config: No interfaces defined",
        down=FAULT,
        severity="warning",
        follows=("corosync-no-interface", "corosync-configuration-error"),
    ),
    DaemonSymptom(
        id="corosync-setting-needs-restart",  # exec/cfg.c, delete_and_notify_if_changed
        programs=_COROSYNC,
        says=r"Modified entry '(?P<entry>[^']+)' in corosync\.conf cannot be changed at run-time",
        title="corosync on {node} left the change of {entry} out of a reload",
        cause="This setting cannot be changed while corosync runs. It takes effect at the next start, and does not keep"
        " corosync from applying the rest of the file.",
        remedy=(
            (
                "If the change is a mistake, undo it in corosync.conf on all nodes. If it is wanted, plan a restart of the"
                " whole cluster: nodes that differ in such a setting may not be able to join each other."
            ),
        ),
        verify=_MEMBERS,
        versions="corosync 2 to 3",
        example="Jun 18 10:15:12 node01 corosync[2799]:   [CFG   ] Modified entry 'totem.transport' in corosync.conf cannot be changed at run-time",
        down=FAULT,
        severity="warning",
    ),
    DaemonSymptom(
        id="corosync-address-changed",  # exec/totemconfig.c, check_things_have_not_changed
        programs=_COROSYNC,
        says=r"new config has different address for link (?P<link>\d+)",
        title="corosync on {node} rejected a changed address of link {link} and keeps the old one",
        cause="The address of a link cannot be changed while corosync runs. Nodes that already use the new addresses"
        " cannot reach this node over that link.",
        remedy=(
            "On all nodes, compare the configured addresses with those of the machine:",
            cluster_daemons.COROSYNC_ADDRESSES,
            cluster_daemons.ADDRESSES,
            (
                "If another link works, remove this link and add it again with the new addresses. If not, stop the"
                " cluster on all nodes and start it with the same corosync.conf everywhere. This stops all resources."
            ),
        ),
        verify=_MEMBERS,
        versions="corosync 3",
        example="Nov 23 02:01:35 node01 corosync[2799]:   [TOTEM ] new config has different address for link 0"
        " (addr changed from 192.0.2.11 to 192.0.2.21). Internal value was NOT changed.",
        down=FAULT,
    ),
    DaemonSymptom(
        id="corosync-no-consensus",  # exec/totemsrp.c, memb_timer_function_gather_consensus_timeout
        programs=_COROSYNC,
        says=r"^\W*(?:TOTEM *\] )?The consensus timeout expired",
        title="corosync on {node} finds no consensus with the other nodes on who is a member",
        cause="The nodes do not all hear each other in time: packets are lost or late, or get through in one direction only."
        " Until they agree, the cluster decides nothing.",
        remedy=(
            "On each node, look at the links, the errors of the interfaces and the firewall:",
            LINKS,
            cluster_daemons.INTERFACE_ERRORS,
            cluster_daemons.FIREWALL,
            "If the network is only slow or busy, give the cluster a network of its own, or set a longer token on all nodes.",
        ),
        verify=_MEMBERS,
        versions="corosync 1 to 3",
        example="Jun 18 10:15:12 node01 corosync[2799]:   [TOTEM ] The consensus timeout expired.",
        down=FAULT,
        confidence=OPEN_CAUSE,
        least=3,  # it expires once whenever a node is lost
        departure=True,
        follows=("corosync-*",),
        needs_network=True,
    ),
)
