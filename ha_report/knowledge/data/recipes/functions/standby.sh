# shellcheck shell=sh
# Takes the place of ban.sh before Pacemaker 1.1.10, and if the name of the clone is unknown.

hold() {
    run crm_attribute --type nodes --node "$node" --name standby -v on
}

release() {
    run crm_attribute --type nodes --node "$node" --name standby -D
}
