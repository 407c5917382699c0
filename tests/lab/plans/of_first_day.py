"""Clusters that are started for the first time, and do not form.  Their plans must need no repair by hand."""

from tests.lab.plans.cluster import Cluster
from tests.lab.plans.scenario import Deed, Scenario, Site, behind_address, everywhere, on
from tests.lab.truth.plan import ADDRESS

# Nodes that stay apart never come to rest.
UNSTARTED = Site("halab", lambda cluster: cluster.lab("up", "--stopped"), settle_s=5)
THREE_UNSTARTED = Site("halab", lambda cluster: cluster.lab("up", "--stopped", "--nodes", "3"), settle_s=5)

CONFIGURE = f"""export CIB_file=/var/lib/pacemaker/cib/cib.xml
crm_attribute --name no-quorum-policy --update stop
cibadmin --create --scope resources --xml-text '<primitive id="r_ip" class="ocf" provider="heartbeat" type="IPaddr2">
<instance_attributes id="i"><nvpair id="ip" name="ip" value="{ADDRESS}"/></instance_attributes></primitive>'
chown hacluster:haclient $CIB_file*"""
USE_NAMES = r"sed -i 's/ring0_addr: 192.168.100.1\(..\)/ring0_addr: node\1/' /etc/corosync/corosync.conf"
OWN_CLUSTER = """rm /etc/corosync/authkey
cat >/etc/corosync/corosync.conf <<END
totem {
    version: 2
    cluster_name: debian
}
logging {
    to_syslog: yes
}
quorum {
    provider: corosync_votequorum
}
nodelist {
    node {
        name: node1
        nodeid: 1
        ring0_addr: 127.0.0.1
    }
}
END
export CIB_file=/var/lib/pacemaker/cib/cib.xml
cibadmin --replace --scope resources --xml-text '<resources/>'
cibadmin --modify --xml-text '<cib epoch="50"/>'
chown hacluster:haclient $CIB_file*"""
CLOSE_UDP = """nft 'add table inet filter
add chain inet filter input { type filter hook input priority 0; policy drop; }
add rule inet filter input iif lo accept
add rule inet filter input meta l4proto { tcp, icmp } accept'"""


def forget_node01(cluster: Cluster) -> None:
    """Make it the newcomer, as it is the one that is asked: the others know of nothing wrong."""
    for node in ("node02", "node03"):
        cluster.on(node, r"sed -zi 's/node {[^}]*node01[^}]*}//' /etc/corosync/corosync.conf")


def is_whole(cluster: Cluster) -> bool:
    online = cluster.status().findall("nodes/node[@online='true']")
    return sorted(node.attrib["name"] for node in online) == cluster.nodes and behind_address()(cluster)


def first_start(name: str, mistake: Deed, site: Site = UNSTARTED) -> Scenario:
    def stage(cluster: Cluster) -> None:
        everywhere(CONFIGURE)(cluster)
        mistake(cluster)
        for node in cluster.nodes:
            cluster.lab("cluster", node, "start")
        for node in cluster.nodes:
            cluster.wait_for(node, "crm_mon -1 | grep -q 'Current DC: node'")

    return Scenario(f"first-day-{name}", site, stage, is_whole)


SCENARIOS = (
    first_start("hosts-loopback", everywhere(f'{USE_NAMES}; sed -i "1a 127.0.1.1 $(hostname)" /etc/hosts')),
    first_start(
        "hosts-localhost",
        everywhere(f'{USE_NAMES}; sed -i "/$(hostname)/d; 1s/localhost/$(hostname) localhost/" /etc/hosts'),
    ),
    first_start("conf-stock", on("node02", OWN_CLUSTER)),
    first_start("new-node", forget_node01, THREE_UNSTARTED),
    first_start("firewall", on("node02", CLOSE_UDP)),
    first_start("firewalls", everywhere("iptables -A INPUT -p udp --dport 5405 -j DROP")),
)
