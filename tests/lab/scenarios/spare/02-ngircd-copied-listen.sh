#!/bin/bash
# Cause: ngircd.conf was copied to node02 with Listen = 192.168.100.101, which is node01's own address.
# Down: nothing yet; chat after a failover.
# Cure: listen on the group's address, 192.168.100.12.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/spare/services.sh
. "$(dirname "$0")/services.sh"

on both 'sed -i "s/^\[Global\]/&\n\tListen = 192.168.100.101/" /etc/ngircd/ngircd.conf'
station chat 12 ngircd
fails_on_the_spare chat
