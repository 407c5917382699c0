#!/bin/sh
# Installs the unit shop on a node of unitlab: a service with an account, an environment file and a data folder.
useradd --system shop
install -d -o shop /var/lib/shop
mkdir -p /etc/shop
echo PORT=8080 >/etc/shop/env

cat >/usr/local/bin/shop <<'END'
#!/bin/sh
set -e
date >>/var/lib/shop/started
echo "shop: serving on $PORT"
exec sleep infinity
END
chmod 755 /usr/local/bin/shop

cat >/etc/systemd/system/shop.service <<'END'
[Unit]
Description=Web shop

[Service]
User=shop
EnvironmentFile=/etc/shop/env
ExecStart=/usr/local/bin/shop

[Install]
WantedBy=multi-user.target
END
systemctl daemon-reload
