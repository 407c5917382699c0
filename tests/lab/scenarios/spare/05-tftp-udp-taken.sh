#!/bin/bash
# Cause: a leftover pxe-boot.socket holds UDP port 69 on node02.
# Down: nothing yet; phones after a failover.
# Cure: systemctl disable --now pxe-boot.socket on node02.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

on both 'mkdir -p /srv/tftp'
put node02 /etc/systemd/system/pxe-boot.socket <<<$'[Socket]\nListenDatagram=0.0.0.0:69\n[Install]\nWantedBy=sockets.target'
put node02 /etc/systemd/system/pxe-boot.service <<<$'[Service]\nExecStart=/usr/sbin/in.tftpd -s /srv/tftp\nStandardInput=socket'
on node02 'systemctl enable --now pxe-boot.socket'
station phones 15 tftpd-hpa
fails_on_the_spare phones
