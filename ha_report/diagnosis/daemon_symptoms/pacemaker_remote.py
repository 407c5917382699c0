"""Why a remote node and the cluster do not talk: remoted_tls.c, lrmd_client.c, remote.c of Pacemaker 1.1 to 3.0."""

from ha_report.diagnosis.advice import cluster_daemons, watch
from ha_report.diagnosis.advice.symptom_steps import Wanted
from ha_report.diagnosis.confidence import OPEN_CAUSE
from ha_report.diagnosis.daemon_symptom import NODE_DOWN, PACEMAKER, DaemonSymptom

_ONLINE = ("The remote node must be online:", Wanted(watch))

DAEMON_SYMPTOMS = (
    DaemonSymptom(
        id="remote-key-unreadable",
        programs=PACEMAKER,
        says=r"Could not read Pacemaker Remote key from (?:default location )?(?P<file>/[^\s:]+)[^:]*(?:: (?P<reason>.*\S))?"
        r"|No (?:valid )?(?:lrmd remote|Pacemaker Remote|lrmd) ?(?:remote )?key found(?: at (?P<other>[^\s,]+))?"
        r"|A cluster connection will not be possible until the key is available",
        title="Pacemaker Remote cannot be used on {node}: its key {file|{other|/etc/pacemaker/authkey}} cannot be read",
        cause="{reason|The file is missing or has wrong permissions}. The cluster and its remote nodes need the"
        " same key.",
        remedy=(
            "Look at the key there and on a node of the cluster:",
            cluster_daemons.REMOTE_KEY_FILE,
            cluster_daemons.REMOTE_KEY,
            "Copy the key of a cluster node, with owner root, group haclient and mode 640. Then restart pacemaker_remote on the remote node.",
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1.9 to 3.0",
        example="Nov 23 02:05:03 remote01 pacemaker-remoted[731]:  warning: Could not read Pacemaker Remote key from default location"
        " /etc/pacemaker/authkey: No such file or directory",
        down=NODE_DOWN,
    ),
    DaemonSymptom(
        id="remote-port-taken",
        programs=PACEMAKER,
        says=r"Failed to create TLS (?:server on port (?P<port>\d+)|listener)|Cannot bind to (?P<address>\S+?)(?::|\s|$)",
        title="pacemaker_remote does not start on {node}: it cannot listen for the cluster on port {port|3121}",
        cause="Another process uses the port, such as a full Pacemaker, or the machine does not have the"
        " address in PCMK_remote_address.",
        remedy=(
            "On {node}, see who has the port, and which services start at boot:",
            cluster_daemons.REMOTE_PORT,
            cluster_daemons.CLUSTER_UNITS_AT_BOOT,
            "Enable only one of pacemaker and pacemaker_remote there.",
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1.9 to 3.0",
        example="Nov 23 02:05:03 remote01 pacemaker-remoted[731]:    error: Failed to create TLS server on port 3121: shutting down and inhibiting respawn",
        confidence=OPEN_CAUSE,
        follows=("remote-key-unreadable",),
    ),
    DaemonSymptom(
        id="remote-keys-differ",
        programs=PACEMAKER,
        says=r"TLS handshake with (?:remote client|Pacemaker Remote(?: server (?P<server>[^\s:]+):\d+)?|remote LRMD (?P<lrmd>[^\s:]+):\d+) failed"
        r"(?:: (?P<reason>[^|]*[^|\s]))?|[Rr]emote lrmd tls handshake failed|Client tls handshake failed for server (?P<third>[^\s:]+)"
        r"|Remote client authentication timed out",
        title="The cluster and its remote node {server|{lrmd|{third|{node}}}} cannot connect: the TLS handshake failed",
        cause="{reason|The handshake did not succeed}. Most likely their keys (/etc/pacemaker/authkey) differ:"
        " both sides need the same key. Port scanners cause such messages, too.",
        remedy=(
            "Compare the key on the remote node and on all nodes of the cluster:",
            cluster_daemons.REMOTE_KEY,
            (
                "Copy the key of a cluster node to the machine that differs, with owner root, group haclient and mode 640. Restart pacemaker_remote there, and clean up the remote node's resource."
            ),
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1.9 to 3.0",
        example="Nov 23 02:05:03 remote01 pacemaker-remoted[731]:  error: TLS handshake with remote client failed: An illegal parameter has been received.",
        down=NODE_DOWN,
        confidence="likely",
        follows=("remote-key-unreadable",),
    ),
    DaemonSymptom(
        id="remote-taken-over",
        programs=PACEMAKER,
        says=r"Disconnecting from Pacemaker Remote node (?P<name>\S+) due to unexpected client takeover"
        r"|Unexpected pacemaker_remote client takeover(?: for (?P<other>[^\s.]+))?",
        title="Another cluster node took over the connection to the remote node {name|{other|}}",
        cause="The same remote node is configured in two clusters, or the cluster is split.",
        remedy=(
            "On the remote node, see who is connected:",
            cluster_daemons.REMOTE_CONNECTIONS,
            "Configure it in one cluster only.",
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1.9 to 3.0",
        example="Feb 26 19:16:12 node01 pacemaker-controld[2412]:    error: Disconnecting from Pacemaker Remote node remote1 due to unexpected client takeover",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
    ),
    DaemonSymptom(
        id="remote-unreachable",
        programs=PACEMAKER,
        says=r"Pacemaker Remote connection to (?P<server>[^\s:]+):\S+ failed(?:: (?P<reason>[^|]*[^|\s]))?"
        r"|Could not establish (?:remote lrmd|Pacemaker Remote) connection to (?P<other>\S+)",
        title="{node} cannot connect to the remote node {server|{other}}",
        cause="{reason|There is no answer}. pacemaker_remote does not run there, a firewall blocks port 3121, or the address is wrong.",
        remedy=(
            "On the remote node, see whether the service runs and listens:",
            cluster_daemons.REMOTE_SERVICE,
            cluster_daemons.REMOTE_PORT,
        ),
        verify=_ONLINE,
        versions="Pacemaker 1.1.9 to 3.0",
        example="Feb 26 19:16:12 node01 pacemaker-controld[2412]:  warning: Pacemaker Remote connection to remote1:3121 failed: Connection refused | rc=-111",
        down=NODE_DOWN,
        confidence=OPEN_CAUSE,
        follows=("remote-*",),
        needs_network=True,
    ),
)
