#!/bin/bash
# Cause: vip_own and vip_own6 were given the static addresses of node02 on eth1, with other prefix lengths.
# Down: vip_own6; both nodes have the address of vip_own.
# Cure: give both resources addresses of their own. node02 keeps what it has.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/fitting-steps/services.sh
. "$(dirname "$0")/services.sh"

on node01 'ip address add 2001:db8::101/64 dev eth1 nodad'
on node02 'ip address add 2001:db8::102/64 dev eth1 nodad'
configure "$(primitive vip_own ocf:heartbeat:IPaddr2 ip=192.168.200.102 cidr_netmask=25 nic=eth1)" "$(location vip_own node01 50)"
configure "$(primitive vip_own6 ocf:heartbeat:IPaddr2 ip=2001:db8::102 cidr_netmask=112 nic=eth1)" "$(location vip_own6 node01 -INFINITY)"
running vip_own node01
failed vip_own6 node02
