#!/bin/bash
# What the incidents of the film studio share.
# shellcheck source=benchmarks/incidents/rounds/lib.sh
. "$(dirname "$0")/../lib.sh"
studio() {  # ID COMMAND [LINES OF THE UNIT]
    printf '[Service]\nUser=%s\nExecStart=%s\nExecStartPost=/bin/sleep 1\n%b\n' "$1" "$2" "${3-}" | put both "/etc/systemd/system/$1.service"
    on both "useradd -r $1; mkdir -p /srv/$1; chown -R $1: /srv/$1; systemctl daemon-reload
        logger -p err -t lto-backup 'drive 2 needs cleaning'; logger -p err -t canteen-menu 'fetch failed: Connection refused'"
    defaults migration-threshold=1
    group "g_$1" "$(INTERVAL=3s primitive "$1" "systemd:$1")"
    running "$1" node01
}
tried() { failed "$1" node02; admin node02 "systemctl reset-failed $1"; admin node02 "crm_resource --cleanup -r $1 -N node02"; settle; failed "$1" node02; }
move() { admin node01 'crm_attribute -N node01 -n standby -v on'; tried "$1"; }
