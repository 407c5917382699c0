#!/bin/bash
# Cause: healthy. In maintenance-mode, vsftpd.conf is hardened on both nodes and vsftpd restarted by hand on node01;
#   then the maintenance ends. As noise, one account is made and one locked.
# Down: nothing.
# Cure: none.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/hardening/services.sh
. "$(dirname "$0")/services.sh"

ftp_group
on node01 'crm_attribute -n maintenance-mode -v true'
settle
on both 'echo "ftpd_banner=Authorised use only" >>/etc/vsftpd.conf; useradd -r auditor; usermod -L games'
on node01 'systemctl stop vsftpd; sleep 4; systemctl start vsftpd; sleep 2; crm_attribute -n maintenance-mode -v false'
settle
running ftp node01
