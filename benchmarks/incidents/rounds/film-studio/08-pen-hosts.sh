#!/bin/bash
# Cause: mara removed old lines from /etc/hosts on node02, and with them the alias lic1, the backend of pen. It shows at the standby of node01.
# Down: licence.
# Cure: restore lic1, clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"
on both 'echo "192.168.200.101 oldlot-7 lic1" >>/etc/hosts'
studio licence '/usr/bin/pen -f 5053 lic1:5054'
admin node02 'sed -i.bak /oldlot/d /etc/hosts'; move licence
