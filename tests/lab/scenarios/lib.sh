#!/bin/bash
# lib.sh - what the script of an incident can use. `replay` runs the script on this machine, beside a fresh
# tests/lab/unitlab: node01 and node02 with systemd, the fence device `fence`, and no other resource. Their addresses
# are 192.168.100.101 and .102 (eth0, corosync) and 192.168.200.101 and .102 (eth1). They share this machine's kernel.
#
# A set is a folder with packages.txt (Debian packages, one a line) and a script NN-NAME.sh for each incident:
#
#     #!/bin/bash
#     # Cause: tinyproxy.conf has a mistyped option on node02. It shows at the standby of node01.
#     # Down: proxy.
#     # Cure: remove the line, and clean up.
#     # The labels are model-labelled.
#     # shellcheck source=tests/lab/scenarios/lib.sh
#     . "$(dirname "$0")/../lib.sh"
#
#     service proxy systemd:tinyproxy
#     on node02 'echo "Prot 8888" >>/etc/tinyproxy/tinyproxy.conf'
#     standby node01 on
#     failed proxy node02
#
# What several incidents of a set share goes into its services.sh, which they read in place of this file.
# A failed command does not end the script, but a wait in vain does: so end with a wait for what the head claims.
# The nodes start with an empty /var/log, and with no unit enabled but ssh and the cluster.
#
# On the nodes (NODE may be `both` in on and put)
#   on NODE CODE                    run bash code as root; one node gets the standard input
#   put NODE PATH [MODE] <TEXT      write a file, and make its folder
#   admin NODE CODE                 run one command through sudo as the user mara, which the journal records
#   package NODE NAME VERSION [FILL [POSTINST]]
#                                   build a .deb, and let mara install it; the code FILL runs in its empty tree
#   build_package ...               the same, but only leave /var/cache/apt/archives/NAME_VERSION_all.deb
#   reboot_node NODE                mara reboots it; returns when it has booted
# Configuration (AGENT is systemd:UNIT, stonith:TYPE or ocf:PROVIDER:TYPE)
#   service ID AGENT [NAME=VALUE...]     the group g_ID of vip_ID (192.168.200.50) and ID; one for each lab
#   group ID XML...                      any other group. Both prefer node01, and return when the cluster is idle
#   primitive ID AGENT [NAME=VALUE...]   print a resource as XML; the variables INTERVAL [10s], TIMEOUT [100s]
#                                        and STOP_TIMEOUT set its operations
#   address ID IP                        print an IPaddr2 resource as XML
#   location RESOURCE NODE SCORE         print a constraint as XML
#   configure RESOURCES [CONSTRAINTS]    add such XML to the CIB
#   defaults NAME=VALUE...               set defaults of resources, such as migration-threshold=3
#   standby NODE on|off
#   role RESOURCE Stopped|Started        set or remove target-role, and settle
#   restart RESOURCE                     both in turn
# Waits
#   await NODE CODE [SECONDS]       until the code succeeds there [150]
#   settle [NODE]                   until the cluster is idle, as NODE [node01] sees it; never ends the script
#   running RESOURCE NODE           until it runs there
#   failed RESOURCE NODE            until it has failed there
#   banned RESOURCE NODE            until it may no longer run there: a start failed, or the default threshold is reached
#   joined NODE                     until node01 sees it online
#   rebooted NODE BOOT              until it has booted anew; take BOOT=$(boot_id NODE) before
# Other
#   collect NAME                    collect a bundle now; replay collects `bundle` after the script
#   ha_report ARGS...               the tool under test, $HA_REPORT [that of .venv]; results belong in $OUT
#   lab ARGS...                     tests/lab/unitlab, as in `lab power node01 off` or `lab link node02 down`
#   die TEXT
set -u
PROJECT=$(readlink -f "$(dirname "${BASH_SOURCE[0]}")/../../..")
export HALAB_DIR=${HALAB_DIR:-/run/unitlab-scenarios} HALAB_TOKEN=${HALAB_TOKEN:-15000}

die() { echo "${0##*/}: $*" >&2; exit 1; }
lab() { "$PROJECT/tests/lab/unitlab" "$@"; }
ha_report() { "${HA_REPORT:-$PROJECT/.venv/bin/ha-report}" "$@"; }
collect() {
    local node=node01
    on $node true </dev/null || node=node02
    ha_report collect -F "$HALAB_DIR/ssh_config" --from-node $node "$OUT/$1" </dev/null
    # A node that is off may be the incident, so the bundle decides, and not the status.
    [ -s "$OUT/$1.tar.xz" ] || die "no bundle was collected"
}

# ---- on the nodes
on() {
    local first status=0
    if [ "$1" != both ]; then lab exec "$1" bash -c "$2"; return; fi
    on node01 "$2" </dev/null &
    first=$!
    on node02 "$2" </dev/null || status=$?
    wait $first && return $status
}
put() {
    local text node nodes=$1
    text=$(cat)
    [ "$1" != both ] || nodes="node01 node02"
    for node in $nodes; do
        on "$node" "mkdir -p '${2%/*}' && cat >'$2' && chmod ${3:-644} '$2'" <<<"$text" || die "could not write $2 on $node"
    done
}
admin() {
    on "$1" "id mara >/dev/null 2>&1 || { useradd mara; echo 'mara ALL=(ALL) NOPASSWD:ALL' >/etc/sudoers.d/mara; }
        cd /; setpriv --reuid mara --regid mara --init-groups sudo $2"
}
package() {
    build_package "$@"
    admin "$1" "dpkg -i /var/cache/apt/archives/$2_$3_all.deb"
}
build_package() {
    local tree=/tmp/package-$2-$3
    printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: ops <ops@example.com>\nDescription: %s\n' "$2" "$3" "$2" |
        put "$1" "$tree/DEBIAN/control"
    printf '#!/bin/sh\n%s\n' "${5:-:}" | put "$1" "$tree/DEBIAN/postinst" 755
    on "$1" "set -e; cd $tree; ${4:-:}
        mkdir -p /var/cache/apt/archives; dpkg-deb -Znone -b . /var/cache/apt/archives/$2_$3_all.deb" || die "could not build $2"
}
boot_id() { on "$1" 'cat /proc/sys/kernel/random/boot_id'; }
reboot_node() {
    local boot
    boot=$(boot_id "$1")
    admin "$1" 'systemctl reboot'
    rebooted "$1" "$boot"
}

# ---- configuration
pairs() {  # ID NAME=VALUE...
    local pair
    for pair in "${@:2}"; do echo "<nvpair id='$1-${pair%%=*}' name='${pair%%=*}' value='${pair#*=}'/>"; done
}
primitive() {
    local id=$1 agent=$2 provider="" timeout=${TIMEOUT:-100s}
    shift 2
    [[ $agent != ocf:* ]] || provider="provider='$(cut -d: -f2 <<<"$agent")'"
    echo "<primitive id='$id' class='${agent%%:*}' $provider type='${agent##*:}'>"
    [ $# = 0 ] || echo "<instance_attributes id='$id-parameters'>$(pairs "$id" "$@")</instance_attributes>"
    echo "<operations><op id='$id-monitor' name='monitor' interval='${INTERVAL:-10s}' timeout='$timeout'/>
        <op id='$id-start' name='start' interval='0' timeout='$timeout'/>
        <op id='$id-stop' name='stop' interval='0' timeout='${STOP_TIMEOUT:-$timeout}'/></operations></primitive>"
}
address() { primitive "$1" ocf:heartbeat:IPaddr2 "ip=$2" cidr_netmask=24; }
location() { echo "<rsc_location id='$1-on-$2' rsc='$1' node='$2' score='$3'/>"; }
merge() {
    on node01 'cibadmin --modify --allow-create --scope configuration --xml-pipe' <<<"<configuration>$1</configuration>" ||
        die "the cluster refused: $1"
}
configure() { merge "<resources>$1</resources><constraints>${2-}</constraints>"; settle; }
defaults() { merge "<rsc_defaults><meta_attributes id='defaults'>$(pairs defaults "$@")</meta_attributes></rsc_defaults>"; }
group() { configure "<group id='$1'>${*:2}</group>" "$(location "$1" node01 50)"; }
service() {
    group "g_$1" "$(address "vip_$1" 192.168.200.50)" "$(primitive "$@")"
    running "$1" node01
}
standby() { on "$1" "crm_attribute -N $1 -n standby -v $2"; }
role() {
    case $2 in
        Started) on node01 "crm_resource -r $1 --meta -d target-role" ;;
        *) on node01 "crm_resource -r $1 --meta -p target-role -v $2" ;;
    esac
    settle
}
restart() { role "$1" Stopped; role "$1" Started; }

# ---- waits
await() {
    local end=$((SECONDS + ${3:-150}))
    until on "$1" "$2" </dev/null >/dev/null 2>&1; do
        [ $SECONDS -lt $end ] || die "waited in vain on $1 for: $2"
        sleep 2
    done
}
settle() { on "${1:-node01}" 'sleep 1; timeout 70 crm_resource --wait' </dev/null >/dev/null 2>&1 || true; }
running() { await "$2" "crm_resource --locate -r $1 | grep -q 'running on: $2'"; }
failed() { await "$2" "crm_failcount -G -r $1 -N $2 | grep -q 'value=[1-9I]'"; settle "$2"; }
banned() {
    local limit
    limit=$(on "$2" 'crm_attribute --type rsc_defaults -n migration-threshold -G -q -d 1000000' </dev/null)
    await "$2" "count=\$(crm_failcount -G -q -r $1 -N $2); [ \$count = INFINITY ] || [ \$count -ge $limit ]"
    settle "$2"
}
joined() {
    await node01 "crm_mon -1 --output-as=xml | grep '<node name=.$1' | grep 'online=.true' | grep -q 'pending=.false'"
    settle
}
rebooted() {
    await "$1" "test -e /run/systemd/system && ! grep -q $2 /proc/sys/kernel/random/boot_id &&
        systemctl is-system-running | grep -qE 'running|degraded'" 200
}
