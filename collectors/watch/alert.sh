#!/bin/sh
# Pacemaker calls this at each event, as the user hacluster.  A failure is handed to root, who collects a bundle; for
# anything else this ends at once.  `ha-report watch on` installed it, and `ha-report watch off` removes it.
#
# Sources: "Writing an Alert Agent" in Pacemaker Administration; in Pacemaker enum pcmk_exec_status (1 is cancelled, 7 not
# installed), pcmk_xe_mask_probe_failure (since 2.1.3), and crmd_peer_down for expected="down".

PATH=$PATH:/usr/sbin:/sbin
CRM_alert_rc=${CRM_alert_rc-} CRM_alert_node=${CRM_alert_node-}

# Succeeds if the lost node was shut down; the DC may need a few seconds to record that.  A node that was fenced looks
# the same, and so does a remote node, but the fencing and the failed connection are events of their own.
left_on_purpose() {
    for _ in 1 2 3 4 5 6 7 8 9 10; do
        cibadmin --query --xpath "//node_state[@uname='$CRM_alert_node'][@expected='down' or @remote_node='true']" && return
        sleep 1
    done >/dev/null 2>&1
    return 1
}

# Hands the failure $1 to root, and prints what goes wrong; for an empty one root does nothing.
hand_over() {
    printf '%s\n' "$1" | sudo -n /var/lib/ha-report/gather 2>&1
}

case ${1-} in
try) hand_over ''; exit ;;
failure)
    [ "${CRM_alert_kind-}" != node ] || ! left_on_purpose || exit 0
    errors=$(hand_over "$2") || logger -t ha-report -p daemon.err -- "$2: no bundle was collected: $errors"
    exit
    ;;
esac

case ${CRM_alert_kind-} in
resource)
    [ "${CRM_alert_status-}" != 1 ] && [ "$CRM_alert_rc" != "${CRM_alert_target_rc-}" ] || exit 0
    # A probe looks whether a resource runs: 0 or 8 means that it does, 5 and 2 that it is not installed or set up there.
    if [ "${CRM_alert_task-}:${CRM_alert_interval-}" = monitor:0 ]; then
        case $CRM_alert_rc:${CRM_alert_status-}:${CRM_alert_version-} in
        2:*:1.* | 2:*:2.0.* | 2:*:2.1.[012] | 2:*:2.1.[012][!0-9]*) ;;
        [0258]:* | *:7:*) exit 0 ;;
        esac
    fi
    what="${CRM_alert_rsc-} ${CRM_alert_task-} on $CRM_alert_node"
    ;;
node) [ "${CRM_alert_desc-}" = lost ] || exit 0; what="$CRM_alert_node lost" ;;
fencing) what="fencing of $CRM_alert_node" ;;
*) exit 0 ;;
esac
# Pacemaker ends an agent that takes long, so the rest continues without it.
setsid /bin/sh "$0" failure "$what" </dev/null >/dev/null 2>&1 &
