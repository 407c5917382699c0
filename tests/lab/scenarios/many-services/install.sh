#!/bin/bash
# install.sh NODE ADDRESS - runs on each node of the lab: the twenty services, and then what differs on that node.
# shellcheck disable=SC2016  # the programs are to expand their own variables
set -eu
[ -e /etc/halab.node ]
node=$1 address=$2
write() { mkdir -p "${1%/*}"; printf '%s\n' "${@:2}" >"$1"; }
program() { write "/opt/dairy/bin/$1" '#!/bin/sh' 'set -e' "${@:2}" 'while sleep 60; do :; done'; }
unit() {
    write "/etc/systemd/system/$1.service" '[Unit]' "Description=Dairy $1" '[Service]' "User=$1" \
        "ExecStart=${START:-/opt/dairy/bin/$1}" "${@:2}"
}
certificate() {
    openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -subj "/CN=$node" \
        -keyout "/etc/dairy/tls/$1.key" -out "/etc/dairy/tls/$1.crt" 2>/dev/null
    chown "$1" "/etc/dairy/tls/$1.key"
}
mkdir -p /etc/dairy/tls /opt/dairy/bin /var/log/apache2
for name in tankers intake samples weighbridge herdbook invoices routes coldchain labels feed; do useradd -r $name; done
[ "$node" = node02 ] || useradd -r payroll
useradd -r cheese
for name in herdbook labels feed; do install -d -o $name -g $name -m 750 /var/lib/$name /var/log/$name; done
install -d -o privoxy /var/log/privoxy

write /etc/apache2/conf-enabled/portal.conf 'ServerName portal.dairy.example' 'Header always set X-Frame-Options DENY'
rm -f /etc/unbound/unbound.conf.d/*
write /etc/unbound/unbound.conf.d/dairy.conf server: '  interface: 127.0.0.1' '  port: 5301' '  cache-max-ttl: 600'
write /etc/default/unbound ROOT_TRUST_ANCHOR_UPDATE=false
write /etc/nats-server.conf 'host: 0.0.0.0' 'port: 4222'
sed -i '/^listen-address/d' /etc/privoxy/config
echo 'listen-address 192.168.200.101:8118' >>/etc/privoxy/config
write /etc/nsd/nsd.conf server: "  ip-address: $address" '  port: 5302' "  identity: $node" remote-control: '  control-enable: no'
write /etc/default/prometheus-pushgateway 'ARGS="--persistence.file=/var/lib/prometheus/pushgateway.data --log.level=info"'

certificate tankers
write /etc/dairy/tankers.conf 'foreground = yes' '[tankers]' 'accept = 8443' 'connect = 127.0.0.1:80' \
    'cert = /etc/dairy/tls/tankers.crt' 'key = /etc/dairy/tls/tankers.key'
START='/usr/bin/stunnel4 /etc/dairy/tankers.conf' unit tankers
program payroll
unit payroll
write /etc/dairy/intake.env DEPOT=north
program intake 'echo "depot $DEPOT"'
unit intake EnvironmentFile=/etc/dairy/intake.env
write /opt/dairy/bin/samples '#!/usr/bin/python3' 'import signal' 'import butterfat' 'signal.pause()'
unit samples
echo 'int tare(void) { return 0; }' | gcc -xc - -shared -Wl,-soname,libscale.so.2 -o /usr/local/lib/libscale.so.2
echo 'int tare(void), pause(void); int main(void) { tare(); pause(); }' |
    gcc -xc - -xnone /usr/local/lib/libscale.so.2 -o /opt/dairy/bin/weighbridge
unit weighbridge
program herdbook 'exec 3>>/var/lib/herdbook/herd.db'
write /etc/dairy/invoices.conf db_host=ledger-db db_port=5432
program invoices '. "$2"' 'getent hosts "$db_host" || { echo "cannot resolve $db_host" >&2; exit 1; }'
START='/opt/dairy/bin/invoices --config /etc/dairy/invoices.conf' unit invoices
write /etc/dairy/silos.conf silos=4
program silos '. "$1"'
write /etc/dairy/quotas.conf cache_dir=/var/cache/quotas
program quotas '. "$1"' 'mkdir -p "$cache_dir"' 'exec 3>>"$cache_dir/index"'
program cheese 'exec 3>>/var/lib/cheese/wheels 4>>/srv/cheese/batches'
install -d -o cheese -m 700 /srv/cheese
unit cheese StateDirectory=cheese RuntimeDirectory=cheese
program routes
START=/opt/routes/current/routes unit routes WorkingDirectory=/opt/routes/current
program coldchain
unit coldchain EnvironmentFile=-/etc/default/coldchain
program labels 'echo ready'
certificate feed
write /etc/dairy/feed.env TLS_KEY=/etc/dairy/tls/feed.key TLS_CERT=/etc/dairy/tls/feed.crt DATA_DIR=/var/lib/feed
program feed 'cat "$TLS_KEY" "$TLS_CERT" >/dev/null' 'exec 3>>"$DATA_DIR/orders"'
unit feed EnvironmentFile=/etc/dairy/feed.env

install -D /dev/stdin /usr/lib/ocf/resource.d/dairy/daemon <<'AGENT'
#!/bin/sh
pidfile=/run/$OCF_RESOURCE_INSTANCE.pid
alive() { [ -f "$pidfile" ] && kill -0 "$(cat "$pidfile")" 2>/dev/null; }
case $1 in
    start)
        alive && exit 0
        setsid "$OCF_RESKEY_program" "$OCF_RESKEY_config" >>"/var/log/$OCF_RESOURCE_INSTANCE.log" 2>&1 &
        echo $! >"$pidfile"
        sleep 3
        alive ;;
    stop) ! alive || kill "$(cat "$pidfile")"; rm -f "$pidfile" ;;
    monitor) alive || exit 7 ;;
    meta-data) echo '<resource-agent name="daemon"><version>1.0</version><parameters>
        <parameter name="program"><content type="string"/></parameter>
        <parameter name="config"><content type="string"/></parameter></parameters><actions>
        <action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
        <action name="monitor" timeout="20s" interval="60s"/></actions></resource-agent>' ;;
    *) exit 3 ;;
esac
AGENT
chmod 755 /opt/dairy/bin/*

if [ "$node" = node01 ]; then
    release=3.4.1
    ln -s ../mods-available/headers.load /etc/apache2/mods-enabled/
    write /usr/local/lib/python3.11/dist-packages/butterfat/__init__.py 'LIMIT = 4.2'
    echo '192.168.200.250 ledger-db' >>/etc/hosts
    write /etc/default/coldchain DEBUG=1
else
    release=3.4.2
    sed -i s/cache-max-ttl/cache-max-tll/ /etc/unbound/unbound.conf.d/dairy.conf
    chown root:root /etc/dairy/tls/tankers.key /var/lib/herdbook
    write /etc/systemd/system/backup-agent.service '[Service]' 'ExecStart=/usr/bin/socat TCP-LISTEN:4222,fork /dev/null'
    rm /etc/dairy/intake.env /usr/local/lib/libscale.so.2
    echo 'int zero;' | gcc -xc - -shared -Wl,-soname,libscale.so.1 -o /usr/local/lib/libscale.so.1
    chmod 644 /opt/dairy/bin/silos

    sed -i.dpkg-old s/=info/=warn/ /etc/default/prometheus-pushgateway
    echo '# 3.4.2' >>/opt/dairy/bin/routes
    write /etc/systemd/system/coldchain.service.d/limits.conf '[Service]' LimitNOFILE=4096 Nice=5
    chown root:feed /etc/dairy/tls/feed.key
    chmod 640 /etc/dairy/tls/feed.key
    mv /var/lib/feed /srv/feed
    ln -s /srv/feed /var/lib/feed
fi
mkdir -p /opt/routes/$release
mv /opt/dairy/bin/routes /opt/routes/$release/
ln -s $release /opt/routes/current
ldconfig
systemctl daemon-reload
[ "$node" = node01 ] || systemctl start backup-agent
