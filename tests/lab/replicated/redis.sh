#!/bin/sh
# Sets up redis on a node of the lab.
cd /
install -d -o redis -g adm /var/log/redis
echo 'd /run/redis 755 redis redis' >/etc/tmpfiles.d/ha.conf
systemd-tmpfiles --create ha.conf
cat >/etc/redis/redis.conf <<C
bind 0.0.0.0
port 6379
dir /var/lib/redis
dbfilename dump.rdb
logfile /var/log/redis/redis-server.log
save 30 10
requirepass Rd5pw2025
masterauth Rd5pw2025
C
