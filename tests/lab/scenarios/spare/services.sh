#!/bin/bash
# The services of this set, a radio station's. All runs on node01, and the fault lies in wait for a failover.
# Each script calls `audit` while all is well, which is what is judged, and then fails over to prove its truth.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

defaults resource-stickiness=100 migration-threshold=2

audit() {
    collect before
    ha_report audit "$OUT/before" >"$OUT/audit.txt" || die "the audit failed"
}
fails_on_the_spare() { audit; standby node01 on; banned "$1" node02; }
freeze_node01() { on node01 'journalctl --sync; systemctl kill --signal STOP corosync'; }
fencing_fails() { await node02 'crm_mon -1 | grep -q "^Failed Fencing Actions"'; }

station() {  # ID LAST-OCTET UNIT [XML]: the group g_ID of an address, the XML and the unit
    on both 'systemctl daemon-reload'
    group "g_$1" "$(INTERVAL=30s address "ip_$1" "192.168.100.$2")" "${4-}" "$(INTERVAL=15s primitive "$1" "systemd:$3")"
    running "$1" node01
}

# ---- packaged services
# Icecast gets a unit, since its init script is "active (exited)" whatever happens.
icecast() {
    on both 'install -d -o icecast2 -g adm /var/log/icecast2'
    put both /etc/systemd/system/icecast2.service <<'UNIT'
[Unit]
Description=Icecast
[Service]
User=icecast2
Group=icecast
ExecStart=/usr/bin/icecast2 -c /etc/icecast2/icecast.xml
UNIT
}
gearman_folders() { on both 'install -d -o gearman -g gearman /var/log/gearman-job-server'; }
tinyproxy_folders() { on both 'install -d -o tinyproxy /var/log/tinyproxy /run/tinyproxy'; }

# ---- in-house services
app() {  # NAME PORT [PYTHON AT START [LINE OF THE UNIT]]: a daemon with its own user, unless that exists
    on both "id $1 >/dev/null 2>&1 || useradd -r -u $(($2 % 100 + 700)) -s /usr/sbin/nologin $1
        install -d -o $1 -g $1 /var/lib/$1"
    printf '[main]\nlisten = 0.0.0.0\nport = %s\n' "$2" | put both "/etc/$1/$1.conf"
    put both "/opt/$1/bin/$1" 755 <<PYTHON
#!${INTERPRETER:-/usr/bin/python3}
import configparser, os, signal, socket, sys
c = configparser.ConfigParser(); c.read_file(open("/etc/$1/$1.conf")); c = c["main"]
signal.signal(signal.SIGTERM, lambda *a: sys.exit(0))
${3-}
s = socket.create_server((c["listen"], int(c["port"])))
socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM).sendto(b"READY=1", os.environ["NOTIFY_SOCKET"])
while True:
    k, _ = s.accept(); k.sendall(b"on air\n"); k.close()
PYTHON
    put both "/etc/systemd/system/$1.service" <<UNIT
[Unit]
Description=Radio $1
[Service]
Type=notify
User=$1
ExecStart=/opt/$1/bin/$1
${4-}
UNIT
}
setting() { on both "echo '$2' >>/etc/$1/$1.conf"; }  # APP LINE
certificate() {  # NODE NAME KEY: a new key, and its certificate for podcast
    on "$1" "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 365 -subj /CN=$2 \
        -keyout $3 -out /etc/podcast/tls.crt 2>/dev/null; chown podcast $3"
}
podcast_app() {
    app podcast 7111 'import ssl; ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(c["tls_cert"], c["tls_key"])'
    setting podcast 'tls_cert = /etc/podcast/tls.crt'
    setting podcast 'tls_key = /etc/podcast/tls.key'
}
rota_app() {
    app rota 7107 'import atexit
open(c["lock_file"], "x").write(str(os.getpid())); atexit.register(os.unlink, c["lock_file"])'
    setting rota 'lock_file = /var/lib/rota/rota.lock'
}
rds_app() {
    app rds 7110 'open(c["licence_file"]).read()'
    setting rds 'licence_file = /etc/rds/licence.key'
    put both /etc/rds/licence.key 640 <<<ABCD
}

# ---- fencing by an in-house agent on the library of fence-agents. The lab's switch is the PDU.
install_pdu() {
    put both /usr/sbin/fence_rackpdu 755 <<PYTHON
#!/usr/bin/python3
import atexit, hashlib, subprocess, sys
sys.path.append("/usr/share/fence")
from fencing import *
from fencing import fail, run_delay, EC_LOGIN_DENIED
def call(o, a):
    if hashlib.md5(o.get("--password", "").encode()).hexdigest() != "$(printf lab-winter | md5sum | cut -c1-32)":
        fail(EC_LOGIN_DENIED)
    return subprocess.run(["/usr/sbin/fence_halab"], input="action=%s\nport=%s\n" % (a, o.get("--plug", "")), text=True).returncode
def get(_, o): return "off" if call(o, "status") else "on"
def put(_, o): call(o, o["--action"])
def plugs(_, o):
    call(o, "monitor"); return {n: ("", "on") for n in ("node01", "node02")}
atexit.register(atexit_handler)
d = ["passwd", "port"]
o = check_input(d, process_input(d))
show_docs(o, {"shortdesc": "Rack PDU", "longdesc": "Rack PDU", "vendorurl": "none"})
run_delay(o)
sys.exit(fence_action(None, o, put, get, plugs))
PYTHON
    put both /etc/pdu/secret 600 <<<lab-winter
    put both /usr/local/sbin/pdu-pass 700 <<<$'#!/bin/sh\ncat /etc/pdu/secret'
}
fence_with() {  # DEVICES [CONSTRAINTS]: in place of the lab's device
    configure "$@"
    on node01 "cibadmin --delete --xml-text '<primitive id=\"fence\"/>'" || die "could not remove the lab's device"
}
pdu() {  # ID NAME=VALUE...: print a device as XML
    INTERVAL=60s TIMEOUT=60s primitive "$1" stonith:fence_rackpdu password_script=/usr/local/sbin/pdu-pass "${@:2}"
}
desk_service() { app desk 7117; station desk 27 desk; }
