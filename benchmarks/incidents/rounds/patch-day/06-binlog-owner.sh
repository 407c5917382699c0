#!/bin/bash
# Cause: mara tried beanstalkd as root on node02, which left root's lock and binlog in /var/lib/beanstalkd. It shows
#   at the standby of node01.
# Down: queue.
# Cure: chown -R beanstalkd /var/lib/beanstalkd on node02, and clean up; or end the standby.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/patch-day/services.sh
. "$(dirname "$0")/services.sh"

on both 'install -d -o beanstalkd -g beanstalkd /var/lib/beanstalkd
    echo "BEANSTALKD_EXTRA=\"-b /var/lib/beanstalkd -s 65536\"" >>/etc/default/beanstalkd'
service queue systemd:beanstalkd

admin node02 'timeout 2 beanstalkd -l 127.0.0.1 -p 11301 -b /var/lib/beanstalkd -s 65536'
standby node01 on
barred queue node02
