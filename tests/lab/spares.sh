#!/bin/sh
# Installs a unit for each way in which a spare goes stale, on a node of unitlab.  On node02 each has its fault, and the
# unit "sound" differs only as it should.
node=$(uname -n)
useradd --system app
mkdir -p /opt/app/bin /etc/app
printf '#!/bin/sh\nexec sleep infinity\n' >/opt/app/bin/idle
printf '#!/usr/local/bin/ash\nexec sleep infinity\n' >/opt/app/bin/script
printf '#!/usr/bin/python3 -S\nimport socket, sys\ns = socket.create_server(("", int(sys.argv[1])))\nwhile 1: s.accept()\n' >/opt/app/bin/serve
chmod 755 /opt/app/bin/*
cp /bin/dash /usr/local/bin/ash
sed -i 's/^hosts:.*/hosts: files/' /etc/nsswitch.conf
echo '192.0.2.9 ledger' >>/etc/hosts

unit() {  # NAME PROGRAM SETTINGS [MORE OF THE UNIT]
    mkdir -p "/etc/$1"
    printf '%b\n' "$3" >"/etc/$1/$1.conf"
    printf '[Service]\nUser=app\nExecStart=/opt/app/bin/%s\n%b\n' "$2" "${4-}" >"/etc/systemd/system/$1.service"
}
unit sound idle "name = $node\n# on $node" 'RuntimeDirectory=sound\nExecStartPre=+/usr/bin/install -d -o app /run/made'
unit interpreter script ''
unit port 'serve 7001' ''
unit setting idle 'workers = 4\nserver = ledger:5432'
unit folder idle 'log = /var/log/folder/run.log\nspool = /var/spool/folder'
unit tls idle 'certificate = /etc/tls/site.crt'
unit pair idle 'certificate = /etc/pair/site.crt\nkey_file = /etc/pair/site.key'
unit envfile idle '' 'EnvironmentFile=/etc/app/env'
echo A=1 >/etc/app/env
install -d -o app /var/log/folder /var/spool/folder
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 5 -subj /CN=site -keyout /dev/null -out /etc/tls/site.crt 2>/dev/null
openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 500 -subj /CN=site -keyout /etc/pair/site.key -out /etc/pair/site.crt 2>/dev/null

if [ "$node" = node02 ]; then
    rm -r /usr/local/bin/ash /etc/app/env
    openssl ecparam -name prime256v1 -genkey -noout -out /etc/pair/site.key
    chown root /var/spool/folder
    sed -i 's/= 4/= 0/' /etc/setting/setting.conf
    grep -v ledger /etc/hosts >/run/hosts && cat /run/hosts >/etc/hosts
    mkdir /etc/systemd/system/sound.service.d
    printf '[Service]\nProtectSystem=strict\n' >/etc/systemd/system/sound.service.d/hard.conf
    cp /opt/app/bin/serve /usr/local/bin/exporter
    systemd-run --quiet /usr/local/bin/exporter 7001
fi
systemctl daemon-reload
