#!/bin/bash
# Cause: the renewed TLS key /etc/caddy/tls/tickets.key was installed as root:root 0600 on both nodes, and the user
# caddy cannot read it. It shows at the restart.
# Down: tickets (caddy), the ferry port's ticket shop.
# Cure: chgrp caddy and chmod 640 the key on both nodes, and clean up.
# Packages: caddy.
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/lib.sh
. "$(dirname "$0")/../lib.sh"

on both 'mkdir -p /etc/caddy/tls; cd /etc/caddy/tls
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=tickets.port.example \
        -keyout tickets.key -out tickets.crt 2>/dev/null
    cp tickets.key /root/renewed.key; chgrp caddy tickets.key; chmod 640 tickets.key'
put both /etc/caddy/Caddyfile <<'END'
{
	auto_https off
}
:8443 {
	tls /etc/caddy/tls/tickets.crt /etc/caddy/tls/tickets.key
	respond "tickets"
}
END
service tickets systemd:caddy
admin both 'install -m 600 /root/renewed.key /etc/caddy/tls/tickets.key'
restart tickets
barred tickets node01
barred tickets node02
