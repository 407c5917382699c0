#!/bin/bash
# A regional weather service. All twenty services run on node01; nothing is down. Trigger: a failover to node02.
# Faults on node02 (cure: undo each):
#   portal (nginx)        the certificate was renewed, but the key is the old one
#   apilb (haproxy)       the configuration was copied, and binds node01's own address
#   obscache (redis)      /var/lib/redis belongs to root after a restore
#   stations (mosquitto)  the password file was never copied
#   charts (lighttpd)     a hand edit left a quote open in lighttpd.conf
#   tilecache (memcached) debug-relay.service holds port 11211
#   ftpdrop (vsftpd)      the unit is masked
#   radar                 its user does not exist
#   gribdec               the Python module wxgrib (package python3-wxgrib) is not installed
#   alerts                its certificate has expired
#   metar                 its environment file lacks FEED_REGION
#   nowcast               /opt/nowcast/current points to a release that was pruned
# Healthy, with harmless differences:
#   wxdns (dnsmasq) own address; mirror (rsync) comments and own name; jobs (beanstalkd) own address;
#   tides own valid certificate and key; pollen newer patch release; lightning own ID and name;
#   climate another UID, with files to match; uvindex log level, a .bak file and a drop-in with Nice
# The labels are model-labelled.
# shellcheck source=benchmarks/incidents/rounds/lib.sh
. "$(dirname "$0")/../lib.sh"

setup=$(cat <<'NODE'
n=${HOSTNAME: -1}; me=192.168.200.10$n; U=/etc/systemd/system
mkdir -p /etc/{radar,gribdec,alerts,metar,nowcast,tides,pollen,lightning,climate,uvindex,wxdns,nginx/tls} /opt/wx/bin \
    /var/log/{nginx,redis,mosquitto,lighttpd} /srv/mirror /var/lib/climate /opt/nowcast/releases/4.2
chown redis: /var/log/redis; chown mosquitto /var/log/mosquitto; chown www-data: /var/log/lighttpd
cert() { openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -subj "/CN=$2" -out $1.crt -keyout ${3:-$1.key} 2>/dev/null; }
unit() { printf '[Unit]\nDescription=Weather %s\n[Service]\nExecStart=%s\n%b\n' "$1" "$2" "$3" >$U/$1.service; }
prog() { printf '#!/bin/sh\nset -e\n%s\nsystemd-notify --ready\nwhile :; do sleep 3600; done\n' "$2" >$1; chmod 755 $1; }
N='Type=notify\nNotifyAccess=all'
app() { prog /opt/wx/bin/$1 "$2"; unit $1 /opt/wx/bin/$1 "$N\nEnvironmentFile=/etc/$1/$1.env\n$3"; printf 'LOG_LEVEL=info\n%b\n' "$4" >/etc/$1/$1.env; }
deb() { mkdir -p /tmp/$1/DEBIAN; printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: ops <ops@example.com>\nDescription: weather\n' $1 $2 >/tmp/$1/DEBIAN/control; dpkg-deb -Znone -b /tmp/$1 /tmp/$1.deb; }
mkdir -p /tmp/wx-pollen/usr/bin /tmp/python3-wxgrib/usr/lib/python3/dist-packages
prog /tmp/wx-pollen/usr/bin/pollen "echo pollen 2.3.$n"; deb wx-pollen 2.3.$n; unit pollen /usr/bin/pollen "$N"
echo 'EDITION = 2' >/tmp/python3-wxgrib/usr/lib/python3/dist-packages/wxgrib.py
[ $n = 2 ] || deb python3-wxgrib 1.0
dpkg --force-unsafe-io -i /tmp/*wx*.deb &
cert /etc/nginx/tls/portal portal.wx.example
echo 'server { listen 443 ssl;
  ssl_certificate /etc/nginx/tls/portal.crt;
  ssl_certificate_key /etc/nginx/tls/portal.key;
  root /var/www/html;
}' >/etc/nginx/sites-available/default
printf 'frontend api\n  bind 192.168.200.101:8080\n  http-request return status 200\n' >>/etc/haproxy/haproxy.cfg
printf 'listener 1883\npassword_file /etc/mosquitto/stations.pw\n' >/etc/mosquitto/conf.d/stations.conf
echo 'server.tag = "charts"' >>/etc/lighttpd/lighttpd.conf
sed -i 's/^listen=NO/listen=YES/;s/^listen_ipv6=YES/listen_ipv6=NO/' /etc/vsftpd.conf
app radar 'echo compositing' User=radar
printf '#!/usr/bin/python3\nimport os\nimport time\nimport wxgrib\nos.system("systemd-notify --ready")\nwhile True:\n    time.sleep(3600)\n' >/opt/wx/bin/gribdec
chmod 755 /opt/wx/bin/gribdec; unit gribdec /opt/wx/bin/gribdec "$N"
for s in alerts tides; do
    cert /etc/$s/client $HOSTNAME.wx.example
    app $s 'openssl x509 -checkend 0 -noout -in "$TLS_CERT"; test -r "$TLS_KEY"' '' "TLS_CERT=/etc/$s/client.crt\nTLS_KEY=/etc/$s/client.key"
done
app metar 'echo "region ${FEED_REGION:?}"' '' 'POLL=60\nFEED_REGION=north'
prog /opt/nowcast/releases/4.2/nowcast 'echo nowcast'; ln -s releases/4.2 /opt/nowcast/current; unit nowcast /opt/nowcast/current/nowcast "$N"
printf 'no-resolv\nbind-interfaces\nport=5353\nlisten-address=%s\n' $me >/etc/wxdns/dnsmasq.conf; unit wxdns '/usr/sbin/dnsmasq -k -C /etc/wxdns/dnsmasq.conf'
printf '[models]\npath = /srv/mirror\ncomment = model runs on %s\n' $HOSTNAME >/etc/rsyncd.conf
printf 'BEANSTALKD_LISTEN_ADDR=%s\nBEANSTALKD_LISTEN_PORT=11300\n' $me >/etc/default/beanstalkd
app lightning 'echo "receiver ${RECEIVER_ID:?}"' '' "RECEIVER_ID=$((n * 17))\nNODE_NAME=$HOSTNAME"
useradd -r -u 70$n climate; chown climate: /var/lib/climate; chmod 750 /var/lib/climate
app climate 'date >"$DATA_DIR/state"' User=climate DATA_DIR=/var/lib/climate
app uvindex 'echo "level $LOG_LEVEL"'
if [ $n = 1 ]; then
    useradd -r radar
    mosquitto_passwd -b -c /etc/mosquitto/stations.pw station lab-only; chown mosquitto /etc/mosquitto/stations.pw
else
    cert /etc/nginx/tls/portal portal.wx.example /tmp/new.key
    chown -R root:root /var/lib/redis
    sed -i 's/"charts"/"charts/' /etc/lighttpd/lighttpd.conf
    unit debug-relay '/usr/bin/socat TCP-LISTEN:11211,fork,reuseaddr /dev/null'
    ln -s /dev/null $U/vsftpd.service
    (cd /tmp; : >index; echo 01 >serial
    printf '[ca]\ndefault_ca=c\n[c]\ndatabase=index\nserial=serial\nnew_certs_dir=.\ndefault_md=sha256\npolicy=p\n[p]\ncommonName=supplied\n' >ca.cnf
    openssl req -new -key /etc/alerts/client.key -subj /CN=node02.wx.example -out a.csr
    openssl ca -batch -notext -config ca.cnf -selfsign -keyfile /etc/alerts/client.key -in a.csr -out /etc/alerts/client.crt \
        -startdate $(date -d '-385 days' +%y%m%d000000Z) -enddate $(date -d '-20 days' +%y%m%d000000Z))
    sed -i /FEED_REGION/d /etc/metar/metar.env
    ln -sfn releases/4.0 /opt/nowcast/current
    sed -i '1i # rebuilt in November, ticket 4411' /etc/rsyncd.conf
    sed -i.bak s/info/debug/ /etc/uvindex/uvindex.env
    mkdir $U/uvindex.service.d; printf '[Service]\nNice=2\n' >$U/uvindex.service.d/nice.conf
fi
wait; systemctl daemon-reload
[ $n = 1 ] || systemctl start debug-relay
NODE
)
on both "$setup"
resources="" constraints=""
for s in portal:nginx apilb:haproxy obscache:redis-server stations:mosquitto charts:lighttpd tilecache:memcached ftpdrop:vsftpd \
    radar gribdec alerts metar nowcast wxdns mirror:rsync jobs:beanstalkd tides pollen lightning climate uvindex; do
    resources+=$(INTERVAL=600s TIMEOUT=200s primitive "${s%:*}" "systemd:${s#*:}")
    constraints+=$(location "${s%:*}" node01 50)
done
merge "<crm_config><cluster_property_set id='load'>$(pairs load load-threshold=10000% node-action-limit=20)</cluster_property_set></crm_config>"
configure "$resources" "$constraints"
await node01 "crm_mon -1 | grep -c 'systemd:.*Started node01' | grep -qx 20"

collect before
ha_report audit "$OUT/before" >"$OUT/audit.txt"
standby node01 on
settle node02
