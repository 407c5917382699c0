"""The failures of `halab`.  Each gets a new lab, which takes no longer than a reset."""

from tests.lab.plans.cluster import Cluster
from tests.lab.plans.scenario import Deed, Scenario, Site, Test, behind_address, everywhere, nothing, on, on_one_node
from tests.lab.truth.plan import ADDRESS

TWO = Site("halab", lambda cluster: cluster.lab("up"))
THREE = Site("halab", lambda cluster: cluster.lab("up", "--nodes", "3"))

GROUP_ANSWERS = behind_address("test -e /run/Dummy-r_app.state")
IS_PROMOTED = on_one_node("grep -qiE '^(promoted|master)' /run/Stateful-p_state*.state")
LET_ACTIONS_WORK = everywhere("rm -rf /run/fail")
# The nodes reach no mirror, so busybox stands in for the package.
INSTALL_APACHE = r"""mkdir -p /etc/apache2 /var/www
ln -sf /bin/true /usr/sbin/apache2ctl
echo '<html><body>up</body></html>' >/var/www/index.html
printf 'ServerRoot /etc/apache2\nPidFile /run/apache2.pid\nListen 127.0.0.1:80\n' >/etc/apache2/apache2.conf
cat >/usr/sbin/apache2 <<'END'
#!/bin/sh
busybox httpd -f -p 127.0.0.1:80 -h /var/www -r /usr/sbin/apache2 </dev/null >/dev/null 2>&1 &
echo $! >/run/apache2.pid
END
printf '#!/bin/sh\n### BEGIN INIT INFO\n# Provides: apache2\n# Default-Start: 2\n# Default-Stop: 0\n### END INIT INFO\n' >/etc/init.d/apache2
chmod 755 /usr/sbin/apache2 /etc/init.d/apache2
update-rc.d apache2 defaults
"""


def lack_apache(cluster: Cluster) -> None:
    apt_get = f'#!/bin/sh -e\ntest "$*" = "install apache2"\n{INSTALL_APACHE}'
    for node in cluster.nodes:
        cluster.on(node, "cat >/usr/local/bin/apt-get; chmod 755 /usr/local/bin/apt-get", apt_get)
    cluster.lab("fail", "not-installed")


def connect_node02(cluster: Cluster) -> None:
    if not cluster.holds("node02", "ip link show eth1"):
        cluster.lab("nic", "node02", "eth2", "del")
        cluster.lab("nic", "node02", "eth1", "192.168.200.102/24")


def switch_node02_on(cluster: Cluster) -> None:
    cluster.lab("power", "node02", "on")
    cluster.wait_for("node02", "test -e /etc/halab.node; pidof pacemakerd")


def repair_fence_device(cluster: Cluster) -> None:
    (cluster.folder / "bmc/broken").unlink(missing_ok=True)


def set_parameter(resource: str, name: str, value: str) -> Deed:
    return on("node01", f"crm_resource --resource {resource} --set-parameter {name} --parameter-value {value}")


def failure(name: str, answers: Test = GROUP_ANSWERS, repair: Deed = nothing, site: Site = TWO) -> Scenario:
    return Scenario(f"halab-{name}", site, lambda cluster: cluster.lab("fail", name), answers, repair)


SCENARIOS = (
    failure("nic-missing", behind_address(), connect_node02),
    failure("stop-block", on_one_node("/etc/init.d/badapp status"), LET_ACTIONS_WORK),
    failure("nic-none-one", behind_address(), connect_node02),
    failure("promote-fail", IS_PROMOTED, LET_ACTIONS_WORK),
    failure("not-configured", behind_address(), set_parameter("r_ip", "ip", ADDRESS)),
    failure("demote-fail", IS_PROMOTED, LET_ACTIONS_WORK),
    failure("monitor-ip"),
    failure(
        "start-timeout", on_one_node("ls /run/resource-agents/Delay_*"), set_parameter("r_delay", "startdelay", "0")
    ),
    Scenario("halab-not-installed", TWO, lack_apache, on_one_node("busybox wget -Y off -qO- http://127.0.0.1/")),
    failure("standby"),
    failure("node-stop"),
    failure("node-kill", repair=switch_node02_on),
    failure("split-brain"),
    failure("fence-ok"),
    failure("fence-fail", repair=repair_fence_device),
    failure("quorum-loss", site=THREE),
)
