#!/bin/bash
# Cause: healthy. The nodes differ on purpose: in ngircd's name and address, tinyproxy's log level and filter,
#   Icecast's host name, a drop-in with Nice, a rotated log of root, and a status server on TCP port 69 (tftp uses
#   UDP).
# Down: nothing, also after a failover.
# Cure: none.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

icecast
gearman_folders
tinyproxy_folders
on both 'mkdir -p /srv/tftp'
for node in node01 node02; do
    on $node "sed -i 's/^\[Global\]/&\n\tListen = 192.168.100.1${node#node},192.168.100.12/' /etc/ngircd/ngircd.conf
        sed -i s/irc.example.net/$node.radio.example/ /etc/ngircd/ngircd.conf
        echo 'Filter \"/etc/tinyproxy/block-$node\"' >>/etc/tinyproxy/tinyproxy.conf
        echo ads.example >/etc/tinyproxy/block-$node
        sed -i 's/<hostname>localhost/<hostname>$node/' /etc/icecast2/icecast.xml"
done
put node02 /etc/systemd/system/gearman-job-server.service.d/nice.conf <<<$'[Service]\nNice=5'
on node02 'sed -i "s/^LogLevel Info/LogLevel Warning/" /etc/tinyproxy/tinyproxy.conf
    echo old | gzip >/var/log/icecast2/error.log.2.gz
    systemd-run -u statuspage /usr/bin/webfsd -F -4 -p 69 -r /srv/tftp'
station stream 11 icecast2
station chat 12 ngircd
station proxy 13 tinyproxy
station jobs 14 gearman-job-server
station phones 15 tftpd-hpa

audit
standby node01 on
for resource in stream chat proxy jobs phones; do running $resource node02; done
