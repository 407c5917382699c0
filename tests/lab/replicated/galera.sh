#!/bin/sh
# Sets up MariaDB with Galera on a node of the lab.  The argument is the number of the node.
n=$1
cd /
install -d -o mysql -g adm /var/log/mysql
echo 'd /run/mysqld 755 mysql mysql' >/etc/tmpfiles.d/ha.conf
systemd-tmpfiles --create ha.conf
cat >/etc/mysql/mariadb.conf.d/60-galera.cnf <<C
[mysqld]
bind-address = 0.0.0.0
skip-name-resolve
binlog_format = ROW
innodb_autoinc_lock_mode = 2
innodb_buffer_pool_size = 32M
innodb_log_file_size = 8M
innodb_use_native_aio = 0
max_connections = 60
wsrep_on = ON
wsrep_provider = /usr/lib/galera/libgalera_smm.so
wsrep_cluster_name = galera_cluster
wsrep_cluster_address = gcomm://node01,node02,node03
wsrep_node_address = 192.168.100.10$n
wsrep_sst_method = rsync
wsrep_provider_options = "gcache.size=16M;evs.suspect_timeout=PT15S;evs.inactive_timeout=PT30S;evs.install_timeout=PT20S"
C
sed -i 's/^skip_log_error/#&/; s/^syslog/#&/' /etc/mysql/mariadb.conf.d/50-mysqld_safe.cnf
printf 'MYSQL_USERNAME=clustercheck\nMYSQL_PASSWORD=Zq7chk2025\nMYSQL_HOST=localhost\n' >/etc/default/clustercheck; chmod 600 /etc/default/clustercheck
[ "$n" = 1 ] || exit 0
mariadbd --user=mysql --wsrep-new-cluster </dev/null >/tmp/bootstrap.log 2>&1 &
until mysql -e 'select 1' >/dev/null 2>&1; do
    kill -0 $!
    sleep 1
done
mysql <<SQL
create user clustercheck@localhost identified by 'Zq7chk2025';
grant process on *.* to clustercheck@localhost;
create database app;
create user app;
grant all on app.* to app;
create table app.beat(id bigint primary key);
shutdown;
SQL
wait
