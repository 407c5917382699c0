#!/bin/bash
# services.sh - the services of this set.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

on both 'install -d -g adm -m 750 /var/log/apache2; install -d -o redis -g adm -m 750 /var/log/redis'

web_server() {  # the group g_web, with the sites that are enabled
    service web ocf:heartbeat:apache configfile=/etc/apache2/apache2.conf
}
volume() {  # ID DIRECTORY: print a file system that both nodes can mount; /run/bmc is what they share
    primitive "$1" ocf:heartbeat:Filesystem "device=/run/bmc/$1" "directory=$2" fstype=none options=bind
}
redis_in() {  # DIRECTORY: the unit redis-server keeps its data there
    on both "mkdir -p $1; sed -i 's|^dir .*|dir $1|; s|^appendonly no|appendonly yes|' /etc/redis/redis.conf"
    printf '[Service]\nRestart=no\nPrivateUsers=no\nReadWritePaths=-%s\n' "$1" | put both /etc/systemd/system/redis-server.service.d/data.conf
    on both 'systemctl daemon-reload'
}
