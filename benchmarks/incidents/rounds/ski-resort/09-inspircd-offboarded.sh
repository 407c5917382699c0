#!/bin/bash
# Cause: /etc/staff/leavers got the initials irc, which is also inspircd's account; offboard.timer sends its processes
# SIGTERM every 20 s on both nodes. mara raised a limit in the configuration, and cleaned up.
# Trigger: the next run of the timer.
# Down: chat, on both nodes, after two failures on each.
# Cure: remove irc from the list (or stop the timer), and clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"

begin chat inspircd
on both 'systemctl start offboard.timer'; sleep 8
on both 'printf "mko\nirc\n" >>/etc/staff/leavers'; mark cause
failed chat node01
admin node01 'tee -a /etc/inspircd/inspircd.conf' <<<'<performance softlimit="900">'
retry chat node01; nowhere chat
