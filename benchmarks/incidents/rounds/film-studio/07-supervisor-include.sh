#!/bin/bash
# Cause: the package farm-denoise put an include on node02 that names the missing user denoise. It shows at the standby of node01.
# Down: farm.
# Cure: remove /etc/farm/d/denoise.conf, clean up.
# The labels are model-labelled.
# shellcheck source=/dev/null
. "$(dirname "$0")/services.sh"
printf '[supervisord]\nlogfile=/srv/farm/log\npidfile=/srv/farm/pid\n[include]\nfiles=/etc/farm/d/*.conf\n' | put both /etc/farm/farm.conf
studio farm '/usr/bin/supervisord -n -c /etc/farm/farm.conf'
package node02 farm-denoise 3.1 'mkdir -p etc/farm/d; printf "[program:denoise]\ncommand=/bin/sleep 9999\nuser=denoise\n" >etc/farm/d/denoise.conf'; move farm
