#!/bin/sh
# Prepares PostgreSQL of version $1 for PAF, on a node of unitlab. node01 comes first, and is left running as the primary.
version=$1 node=$(uname -n)
settings=/etc/postgresql/$version/main data=/var/lib/postgresql/$version/main
cd / || exit

install -d -o postgres /var/log/postgresql
echo manual >"$settings/start.conf"
cat >"$settings/conf.d/ha.conf" <<END
listen_addresses = '*'
shared_buffers = 16MB
wal_keep_size = 128MB
logging_collector = on
log_directory = '/var/log/postgresql'
log_filename = 'postgresql-$version-main.log'
primary_conninfo = 'host=192.168.200.50 application_name=$node'
END
# A node must not replicate from itself.
cat >>"$settings/pg_hba.conf" <<END
host replication postgres 192.168.200.50/32 reject
host replication postgres 192.168.200.1${node#node}/32 reject
host replication postgres 192.168.200.0/24 trust
END

if [ "$node" = node01 ]; then
    ip address add 192.168.200.50/24 dev eth1
    pg_ctlcluster "$version" main start
else
    rm -r "$data"
    runuser -u postgres -- pg_basebackup --host 192.168.200.50 --pgdata "$data" --checkpoint fast
    runuser -u postgres -- touch "$data/standby.signal"
    pg_ctlcluster "$version" main start  # PAF takes over only an instance that was shut down cleanly
    pg_ctlcluster "$version" main stop
fi
