#!/bin/bash
# Cause: libapache2-mod-php was purged on node02, so php_admin_flag is unknown there. The site is the same on both nodes.
# Down: web, while node01 is in standby.
# Cure: install the package on node02, and clean up.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/fitting-steps/services.sh
. "$(dirname "$0")/services.sh"

printf '%s\n' '<?php echo 6 * 7, "\n";' | put both /var/www/html/index.php
on both "sed -i '/DocumentRoot/a php_admin_flag engine on' /etc/apache2/sites-available/000-default.conf"
web_server
admin node02 "env DEBIAN_FRONTEND=noninteractive apt-get -qy purge 'libapache2-mod-php*'"
sleep 20
standby node01 on
banned web node02
