#!/bin/sh
# Sets up PostgreSQL 15 with synchronous replication on a node of the lab.  The argument is the number of the node.
n=$1
cd /
B=/usr/lib/postgresql/15/bin
D=/dbfp/pgdata/data
# crm_attribute of Pacemaker 2.1.5 reads "-v -INFINITY" as "-N FINITY", so Debian 12's agent never starts without this.
A=/usr/lib/ocf/resource.d/heartbeat
# shellcheck disable=SC2016
sed -i 's/-v $CAN_NOT_PROMOTE/--update=$CAN_NOT_PROMOTE/; s/"master-$3" -v "$2"/"master-$3" --update="$2"/' $A/pgsql; touch -r $A/galera $A/pgsql
rm -rf /etc/postgresql/15/main /var/lib/postgresql/15/main
install -d -o postgres -g postgres /dbfp/pgdata /dbfp/pgwal /dbfp/pgarch /dbfp/pgarch/arc1 /var/lib/pgsql /var/lib/pgsql/tmp /var/log/pg_log
echo '*:5432:*:repuser:Rep4pw2025' >/var/lib/postgresql/.pgpass; chown postgres /var/lib/postgresql/.pgpass; chmod 600 /var/lib/postgresql/.pgpass
cat >/usr/local/sbin/pg-rebuild-standby <<C
#!/bin/sh -e
cd /; rm -rf $D /dbfp/pgwal/pg_wal /dbfp/pgarch/arc1/*
runuser -u postgres -- $B/pg_basebackup -h \${1:-192.168.100.51} -U repuser -D $D --waldir /dbfp/pgwal/pg_wal -c fast
rm -f /var/lib/pgsql/tmp/PGSQL.lock
C
chmod +x /usr/local/sbin/pg-rebuild-standby
if [ "$n" = 1 ]; then
runuser -u postgres -- $B/initdb -N -D $D -X /dbfp/pgwal/pg_wal --wal-segsize 1 >/dev/null 2>&1
cat >>$D/postgresql.conf <<C
listen_addresses = '*'
shared_buffers = 16MB
max_connections = 25
min_wal_size = 2MB
max_wal_size = 12MB
wal_keep_size = 6MB
archive_mode = always
archive_command = '/bin/cp %p /dbfp/pgarch/arc1/%f'
restart_after_crash = off
wal_sender_timeout = 20s
wal_receiver_timeout = 20s
logging_collector = on
log_directory = '/var/log/pg_log'
log_filename = 'postgresql-%Y-%m-%d.log'
C
printf 'host replication repuser 192.168.100.0/24 scram-sha-256\nhost app app 192.168.200.0/24 trust\n' >>$D/pg_hba.conf
runuser -u postgres -- $B/pg_ctl -D $D -l /dev/null start
runuser -u postgres -- $B/psql -q -c "create user repuser replication password 'Rep4pw2025'" -c 'create user app' -c 'create database app owner app strategy file_copy'
$B/psql -q -U app app -c 'create table beat(id bigint primary key)'
else pg-rebuild-standby node01; fi
