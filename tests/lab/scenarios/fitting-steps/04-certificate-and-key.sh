#!/bin/bash
# Cause: the certificate of the site and its key are on node01 only.
# Down: web, while node01 is in standby.
# Cure: copy both to node02, with their owners and modes, and clean up.
# The labels are model-labelled.
# shellcheck source=tests/lab/scenarios/fitting-steps/services.sh
. "$(dirname "$0")/services.sh"

put both /etc/apache2/sites-available/shop.conf <<'SITE'
<VirtualHost *:443>
    SSLEngine on
    SSLCertificateFile /etc/ssl/certs/shop.crt
    SSLCertificateKeyFile /etc/ssl/private/shop.key
</VirtualHost>
SITE
on both 'a2enmod -q ssl; a2ensite -q shop'
on node01 'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=shop.example -keyout /etc/ssl/private/shop.key -out /etc/ssl/certs/shop.crt
    chgrp ssl-cert /etc/ssl/private/shop.key; chmod 640 /etc/ssl/private/shop.key'
web_server
sleep 20
standby node01 on
banned web node02
