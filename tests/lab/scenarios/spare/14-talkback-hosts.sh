#!/bin/bash
# Cause: talkback binds the name talkback-vip, for which /etc/hosts on node02 has the address from before a
#   renumbering.
# Down: nothing yet; talkback after a failover.
# Cure: correct /etc/hosts on node02.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

app talkback 7114
on both 'sed -i s/0.0.0.0/talkback-vip/ /etc/talkback/talkback.conf'
on node01 'echo "192.168.100.24 talkback-vip" >>/etc/hosts'
on node02 'echo "192.168.100.74 talkback-vip" >>/etc/hosts'
station talkback 24 talkback
fails_on_the_spare talkback
