#!/bin/bash
# Cause: a baseline made /etc/mosquitto/passwd root:root 0600 on both nodes. mosquitto drops its privileges before it
#   reads the file. It shows at the restart.
# Down: mqtt, on both nodes.
# Cure: let mosquitto read the file, and clean up.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/lib.sh
. "$(dirname "$0")/../lib.sh"

on both 'mosquitto_passwd -b -c /etc/mosquitto/passwd sensor s3nsorpw; chmod 644 /etc/mosquitto/passwd'
put both /etc/mosquitto/conf.d/site.conf <<<$'listener 1883\npassword_file /etc/mosquitto/passwd'
group g_mqtt "$(address mqtt_ip 192.168.100.51)" "$(primitive mqtt systemd:mosquitto)"
running mqtt node01

on both 'chown root:root /etc/mosquitto/passwd; chmod 600 /etc/mosquitto/passwd'
restart mqtt
failed mqtt node01
failed mqtt node02
