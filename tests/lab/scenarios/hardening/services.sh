#!/bin/bash
# The services that several incidents of this set use.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

daemon() {  # NAME PORT FILES FOLDER [FOLDER IN THE UNIT]: an in-house daemon that keeps so many FILES open
    on both "useradd -r $1; install -d -o $1 /var/lib/$1"
    put both "$4/$1" 755 <<PYTHON
#!/usr/bin/python3
import socket
shards = [open('/var/lib/$1/shard%03d.db' % i, 'a') for i in range($3)]
s = socket.create_server(('', $2)); print('$1 ready on $2', flush=True)
while True: s.accept()[0].close()
PYTHON
    put both "/etc/systemd/system/$1.service" <<UNIT
[Unit]
Description=$1 daemon
[Service]
User=$1
ExecStart=${5:-$4}/$1
UNIT
    on both 'systemctl daemon-reload'
}
bind_mount() {  # ID SOURCE TARGET [FORCE_UNMOUNT]
    primitive "$1" ocf:heartbeat:Filesystem "device=$2" "directory=$3" fstype=none options=bind "force_unmount=${4:-safe}"
}
ftp_group() {
    on both 'mkdir -p /srv/ftpdata /mnt/ftp'
    group g_ftp "$(STOP_TIMEOUT=20s bind_mount ftp_fs /srv/ftpdata /mnt/ftp false)" \
        "$(address ftp_ip 192.168.100.60)" "$(primitive ftp systemd:vsftpd)"
    running ftp node01
}
dns_group() {
    group g_dns "$(address dns_ip 192.168.100.57)" "$(primitive dns systemd:dnsmasq)"
    running dns node01
}
