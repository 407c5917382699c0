#!/bin/bash
# The services of a ski resort. `begin ID UNIT` installs one (set_up_ID) with the daily noise, and starts it on node01.
# shellcheck disable=SC2016
# shellcheck source=benchmarks/incidents/rounds/lib.sh
. "$(dirname "$0")/../lib.sh"

mark() { echo "TIME $(date +%T) $*"; }
job() {  # NAME [SECONDS] <CODE: a oneshot unit on both nodes, and its timer
    { echo '#!/bin/bash'; cat; } | put both "/usr/local/sbin/$1" 755
    on both "printf '[Service]\nType=oneshot\nExecStart=/usr/local/sbin/$1\n' >/etc/systemd/system/$1.service
        [ -z '${2-}' ] || printf '[Timer]\nOnActiveSec=5\nOnUnitInactiveSec=${2-}\nAccuracySec=1\n' >/etc/systemd/system/$1.timer"
}
begin() {
    on both 'touch /run/set-up; useradd mara; echo "mara ALL=(ALL) NOPASSWD:ALL" >/etc/sudoers.d/mara'
    job webcam-upload 40 <<'E'
echo "ERROR summit camera: connection refused, keeping the last picture" >&2; exit 1
E
    job piste-map 55 <<'E'
echo "warning: cannot open /srv/maps/legend-it.svg: No such file or directory, using the German one"
E
    "set_up_$1"
    on both 'find /etc /usr/local/sbin /srv -xdev -newer /run/set-up -exec touch -h -d "40 days ago" {} +
        systemctl daemon-reload; systemctl start webcam-upload.timer piste-map.timer'
    defaults migration-threshold=2 resource-stickiness=100
    service "$1" "systemd:$2"
    sleep 12
    on node01 "systemctl is-active $2 && crm_failcount -G -r $1 -N node01 | grep value=0" || die "$1 is not healthy"
    mark healthy
}
retry() { admin "$2" "crm_resource --cleanup -r $1"; mark cleanup; sleep 8; }
nowhere() { barred "$1" node01; barred "$1" node02; }
bounce() {
    mark restart
    admin node01 "crm_resource -r $1 --meta -p target-role -v Stopped"; settle
    admin node01 "crm_resource -r $1 --meta -d target-role"
}
leave() { mark standby; admin node01 'crm_standby -N node01 -v on'; }

set_up_kdc() {
    put both /etc/krb5.conf <<'E'
[libdefaults]
 default_realm = SKI.TEST
 dns_lookup_kdc = false
[realms]
 SKI.TEST = {
  kdc = 192.168.200.50
 }
E
    put both /etc/krb5kdc/kdc.conf <<'E'
[realms]
 SKI.TEST = {
  database_name = /var/lib/krb5kdc/principal
  key_stash_file = /etc/krb5kdc/stash
 }
E
    job realm-sync <<<'scp -q /var/lib/krb5kdc/principal* node02:/var/lib/krb5kdc/ && echo "database copied to node02"'
    on node01 'kdb5_util create -s -P lab-only-1; realm-sync; scp /etc/krb5kdc/stash node02:/etc/krb5kdc/'
}
set_up_dns() {
    put both /etc/bind/named.conf.options <<<'options { directory "/var/cache/bind"; recursion no; dnssec-validation no; notify no; };'
    put both /etc/bind/named.conf.local <<'E'
zone "gondola.ski.test" { type primary; file "/etc/bind/db.local"; };
include "/var/lib/bind/huts.conf";
E
    printf 'edelweiss\ngipfel\n' | put both /srv/partners/huts.list
    job hut-zones <<'E'
sed 's|.*|zone "&.ski.test" { type primary; file "/etc/bind/db.local"; };|' /srv/partners/huts.list >/var/lib/bind/huts.conf
echo "wrote $(wc -l </var/lib/bind/huts.conf) zones"; rndc reconfig >/dev/null 2>&1; exit 0
E
    on both hut-zones
}
set_up_signer() {
    on both 'cd /etc/dkimkeys; openssl genrsa -out winter.private 1024; chown root:opendkim winter.private; chmod 640 winter.private
        sed -i /^TrustAnchor/d /etc/opendkim.conf
        printf "Mode s\nDomain ski.test\nSelector winter\nKeyFile /etc/dkimkeys/winter.private\n" >>/etc/opendkim.conf'
}
set_up_graphs() { on both 'mkdir -p /var/lib/rrdcached/{db,journal} /srv/bulk'; }
set_up_socks() {
    put both /etc/danted.conf <<'E'
logoutput: syslog
internal: 192.168.200.50 port = 1080
external: snow0
user.privileged: proxy
user.unprivileged: nobody
socksmethod: none
client pass { from: 192.168.200.0/24 to: 0.0.0.0/0 }
socks pass { from: 192.168.200.0/24 to: 10.44.0.0/24 }
E
    job snow-net <<'E'
. /etc/default/snow-net
ip link add snow0 type bridge 2>/dev/null
ip addr flush dev snow0
ip addr add "$ADDRESS" dev snow0
ip link set snow0 up
E
    on both 'echo "ADDRESS=10.44.0.${HOSTNAME: -1}/24" >/etc/default/snow-net; snow-net'
}
set_up_registry() {
    put both /etc/docker/registry/config.yml <<'E'
version: 0.1
storage:
  filesystem:
    rootdirectory: /var/lib/docker-registry
http:
  addr: :5000
  tls:
    certificate: /etc/ski-tls/registry.crt
    key: /etc/ski-tls/registry.key
E
    job tls-renew <<'E'
cd /etc/ski-tls || exit
openssl ecparam -genkey -name prime256v1 -noout >registry.key; chown docker-registry registry.key; chmod 600 registry.key
openssl req -new -key registry.key -subj /CN=registry.ski.test |
    openssl x509 -req -CA /srv/ca/ca.crt -CAkey /srv/ca/ca.key -days 90 >new.crt && mv new.crt registry.crt
echo "renewal finished"
E
    on both 'mkdir -p /etc/ski-tls /srv/ca; cd /srv/ca
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes -subj /CN=ski-ca -days 900 -keyout ca.key -out ca.crt; tls-renew'
}
set_up_geodns() {
    put both /etc/gdnsd/config <<<'options => { listen => 192.168.200.50 }'
    job zone-publish <<'E'
cat /srv/zones/ski.test >/srv/stage/ski.test
cp /srv/stage/ski.test /etc/gdnsd/zones/ski.test; rm /srv/stage/ski.test
echo "published ski.test"
E
    on both 'mkdir -p /srv/{zones,stage} /etc/gdnsd/zones; mount -t tmpfs -o size=1m stage /srv/stage
        { echo "@ 3600 SOA ns1 ops 1 7200 900 86400 300"; echo "@ NS ns1"; echo "ns1 A 192.168.200.50"
          for i in {100..250}; do echo "turnstile-valley-station-$i A 10.45.0.$i"; done; } >/srv/zones/ski.test; zone-publish'
}
set_up_chat() {
    put both /etc/inspircd/inspircd.conf <<'E'
<server name="patrol.ski.test" description="Ski patrol" network="ski">
<admin name="ops" nick="ops" email="ops@ski.test">
<bind address="192.168.200.50" port="6667" type="clients">
<connect allow="*" resolvehostnames="no">
<dns server="127.0.0.1">
E
    put both /etc/staff/leavers <<<'jonas'
    job offboard 20 <<'E'
n=0
for name in $(cat /etc/staff/leavers); do
    for pid in $(ps -o pid= -u "$name" 2>/dev/null); do kill "$pid" && n=$((n + 1)); done
done
echo "seasonal staff: $n sessions closed"
E
}
set_up_sip() {
    put both /etc/kamailio/kamailio.cfg <<'E'
#!KAMAILIO
children=1
disable_tcp=yes
auto_aliases=no
listen=udp:liftphone.ski.test:5060
loadmodule "sl.so"
request_route { sl_send_reply("200", "OK"); }
E
    put both /srv/inventory/hosts <<<'192.168.200.50 liftphone.ski.test'
    job hosts-sync <<<'sed -i "/ski.test/d" /etc/hosts; cat /srv/inventory/hosts >>/etc/hosts; echo "inventory applied"'
    on both hosts-sync
}
set_up_skipass() {
    put both /usr/local/sbin/skipassd 755 <<'E'
#!/usr/bin/python3 -u
import os, socket, sqlite3, time
print("skipassd 4.2; WARNING: tariff table 'summer' has expired, ignored")
db = sqlite3.connect("/var/lib/skipass/rides.db", timeout=4, isolation_level=None)
db.execute("create table if not exists rides(at)")
db.execute("insert into rides values(0)")
socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM).sendto(b"READY=1", os.environ["NOTIFY_SOCKET"])
while True:
    time.sleep(3)
    db.execute("insert into rides values(?)", (time.time(),))
E
    printf '[Service]\nType=notify\nStateDirectory=skipass\nExecStart=/usr/local/sbin/skipassd\n' | put both /etc/systemd/system/skipassd.service
    job day-close <<'E'
echo "exporting the rides to accounting"
sqlite3 /var/lib/skipass/rides.db '.timeout 9000' 'begin exclusive' '.output /srv/accounting.pipe' 'select * from rides' 'commit'
E
    put both /etc/systemd/system/ledger-feed.service <<'E'
[Service]
ExecStart=/bin/sh -c 'while :; do cat /srv/accounting.pipe >>/srv/ledger.csv; done'
E
    on both 'mkfifo /srv/accounting.pipe; systemctl start ledger-feed'
}
