#!/bin/bash
# Healthy services on node01 for the passing timeouts; set up once for each lab. Monitors may take 20 s.
# shellcheck source=tests/lab/scenarios/lib.sh
. "$(dirname "$0")/../lib.sh"

timed_out() {  # RESOURCE: until its next operation has timed out on node01
    local count="grep -c 'Result of .* for $1 on node01: Timed Out' /var/log/pacemaker/pacemaker.log" before
    before=$(on node01 "$count" </dev/null)
    await node01 "[ \$($count) -gt $before ]" 100
}
watched() {  # as primitive, but with a monitor that has 20 s
    INTERVAL=15s TIMEOUT=60s primitive "$@" | sed "s/interval='15s' timeout='60s'/interval='15s' timeout='20s'/"
}
agent() {  # NAME CHECK: an in-house agent
    put both "/usr/lib/ocf/resource.d/site/$1" 755 <<END
#!/bin/sh
state=/run/site-$1.state
case \$1 in
    start) touch \$state ;;
    stop) rm -f \$state ;;
    monitor) [ -e \$state ] || exit 7
        $2 >/dev/null || exit 1 ;;
    meta-data) echo '<resource-agent name="$1"><version>1.0</version><parameters/><actions><action name="start" timeout="20s"/><action name="stop" timeout="20s"/><action name="monitor" timeout="20s" interval="15s"/></actions></resource-agent>' ;;
    *) exit 3 ;;
esac
END
}
start_recorder() {  # without the automatic collection, which would only slow the lab down
    (cd "$PROJECT" && .venv/bin/python -m tests.lab.install_product node01 node02) || die "could not install ha-report"
    on node01 'ha-report watch on --record && cibadmin --delete --xpath //alerts' </dev/null || die "no recorder"
}
set_up() {
    local id places=""
    cp "$(dirname "$0")/outside.py" "$HALAB_DIR/"
    lab serve outside /usr/bin/python3 "$HALAB_DIR/outside.py" "$HALAB_DIR"
    put both /etc/resolv.conf <<<$'search shop.test\nnameserver 192.168.200.250\nnameserver 192.168.100.250'
    put both /etc/apache2/mods-available/mpm_prefork.conf <<<$'StartServers 2\nMinSpareServers 1\nMaxSpareServers 5\nMaxRequestWorkers 5'
    put both /usr/lib/cgi-bin/export 755 <<<$'#!/bin/sh\nsleep 50\nprintf "Content-Type: text/plain\\n\\ndone\\n"'
    put both /usr/local/bin/ledgerctl 755 <<<$'#!/bin/sh\nflock /var/lib/ledger/.lock ls /var/lib/ledger'
    # archive-books has work only while /run/books exists.
    put both /usr/local/sbin/archive-books 755 <<<$'#!/bin/sh\nflock /var/lib/ledger/.lock sh -c "while [ -e /run/books ]; do sleep 3; done"'
    put both /usr/local/sbin/month-end 755 <<<$'#!/bin/sh\npsql -q -c "begin; lock table orders; select pg_sleep(70); commit" >/dev/null 2>&1 || true'
    put both /etc/systemd/system/month-end.service <<<$'[Unit]\nDescription=Month-end closing\n[Service]\nType=oneshot\nUser=postgres\nExecStart=/usr/local/sbin/month-end'
    put both /etc/systemd/system/month-end.timer <<<$'[Timer]\nOnActiveSec=3\nAccuracySec=1'
    put both /etc/cron.d/site <<<$'* * * * * root /usr/local/sbin/archive-books\n*/2 * * * * root df -l / >/var/tmp/usage'
    put both /etc/systemd/system/share.service <<<$'[Service]\nExecStartPre=-/bin/mknod /dev/fuse c 10 229\nExecStart=/usr/bin/bindfs -f /srv/export /mnt/share\n[Install]\nWantedBy=multi-user.target'
    put both /etc/systemd/system/portal.service <<<$'[Unit]\nDescription=Customer portal\n[Service]\nExecStartPre=/usr/local/bin/portal-prepare\nExecStart=/bin/sleep infinity'
    put both /usr/local/bin/portal-prepare 755 <<<$'#!/bin/sh\ncp /mnt/share/templates /run/portal-templates'
    agent ledger '/usr/local/bin/ledgerctl status'
    agent route 'curl -s http://192.168.200.250:8090/routes'
    # shellcheck disable=SC2016  # for the node's shell
    on both 'cd /; mkdir -p /var/log/apache2 /var/lib/ledger /srv/export /mnt/share; echo a >/srv/export/templates
        cd /etc/apache2/mods-enabled; rm mpm_event.*; ln -s ../mods-available/{mpm_prefork.*,cgi.load} .; cd /
        echo "ServerName www.shop.test" >>/etc/apache2/apache2.conf
        install -d -o postgres /var/log/postgresql /srv/pg; B=/usr/lib/postgresql/15/bin; as="setpriv --reuid postgres --regid postgres --init-groups"
        $as $B/initdb -N /srv/pg >/dev/null 2>&1; echo "create table orders (id int)" | $as $B/postgres --single -D /srv/pg postgres >/dev/null
        SYSTEMCTL_SKIP_SYSV=1 systemctl -q enable --now share cron
        find /etc /usr/local/{bin,sbin} /usr/lib/{ocf,cgi-bin} /srv/pg/*.conf -xdev -mmin -120 -exec touch -h -d "40 days ago" {} +'
    for id in g_web db ledger route portal; do places+=$(location $id node01 50); done
    configure "<group id='g_web'>$(INTERVAL=60s address vip 192.168.200.50)
        $(watched web ocf:heartbeat:apache configfile=/etc/apache2/apache2.conf statusurl=http://www.shop.test/server-status)</group>
        $(watched db ocf:heartbeat:pgsql pgctl=/usr/lib/postgresql/15/bin/pg_ctl psql=/usr/lib/postgresql/15/bin/psql pgdata=/srv/pg pgdb=postgres \
            logfile=/var/log/postgresql/db.log 'monitor_sql=select count(*) from orders')
        $(for id in ledger route; do watched $id ocf:site:$id; done)
        $(INTERVAL=60s TIMEOUT=30s STOP_TIMEOUT=100s primitive portal systemd:portal)" "$places"
    start_recorder
    touch "$HALAB_DIR/services"
    for id in web db portal; do running $id node01; done
}
[ -e "$HALAB_DIR/services" ] || set_up
