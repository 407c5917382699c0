#!/bin/bash
# Cause: healthy. The nodes differ on purpose: in uids (no storage is shared), certificates, a live lock, a licence
#   that is read by ACL or by group, a low port by sysctl or by capability, the release behind a symbolic link, and an
#   alias of each node's own address. Each node has its fence device, and one has a delay.
# Down: nothing, also after a failover.
# Cure: none.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

on node02 'useradd -r -s /usr/sbin/nologin -u 811 podcast; useradd -r -s /usr/sbin/nologin -u 807 rota
    useradd -r -s /usr/sbin/nologin -u 810 rds; useradd -r -s /usr/sbin/nologin -u 854 rtsp
    useradd -r -s /usr/sbin/nologin -u 814 talkback'
podcast_app
rota_app
rds_app
app rtsp 554
app talkback 7114
for node in node01 node02; do
    certificate $node $node.example /etc/podcast/tls.key
    release=2.${node#node0}
    on $node "sed -i s/0.0.0.0/studio-local/ /etc/talkback/talkback.conf
        echo '192.168.200.1${node#node} studio-local' >>/etc/hosts
        cd /opt/talkback; mv bin rel-$release; ln -s rel-$release bin; echo '# release $release' >>bin/talkback"
done
put node01 /etc/sysctl.d/60-rtsp.conf <<<net.ipv4.ip_unprivileged_port_start=500
on node01 'setfacl -m u:rds:r /etc/rds/licence.key; sysctl -qw net.ipv4.ip_unprivileged_port_start=500'
on node02 'chgrp rds /etc/rds/licence.key'
put node02 /etc/systemd/system/rtsp.service.d/cap.conf <<<$'[Service]\nAmbientCapabilities=CAP_NET_BIND_SERVICE'
install_pdu
fence_with "$(pdu pdu_a pcmk_host_list=node01 pcmk_delay_base=5s; pdu pdu_b pcmk_host_list=node02)" \
    "$(location pdu_a node01 -INFINITY; location pdu_b node02 -INFINITY)"
station podcast 21 podcast
station rota 17 rota
station rds 20 rds
station rtsp 23 rtsp
station talkback 24 talkback

audit
standby node01 on
for resource in podcast rota rds rtsp talkback; do running $resource node02; done
