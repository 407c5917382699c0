"""Debian's services as a cluster runs them: how each is set up, and what it depends on."""

from dataclasses import dataclass, field
from random import Random

from benchmarks.incidents.names import PEER_PORT, Names, word

LIBRARIES = "/usr/lib/x86_64-linux-gnu"
POSTGRESQL = "/usr/lib/postgresql/15/bin"


@dataclass(frozen=True)
class Service:
    """A service that works.  The fields from `needed_files` on say where it can be broken; empty means that it cannot."""

    agent: str
    parameters: dict[str, str]
    files: dict[str, str]  # written before `setup` runs
    setup: str
    stop_commands: tuple[str, ...]  # behind the cluster's back
    client_error: str  # a command that makes the running service log an error
    config: str
    directive: str  # a word in `config` that can be misspelt
    host: str  # a name that it resolves when it starts
    needed_files: tuple[str, ...]
    library: str
    packages: tuple[str, ...]
    wrong_modes: tuple[tuple[str, str, str], ...] = ()  # path, right mode, wrong mode
    account: str = ""
    owned: tuple[str, ...] = ()  # must belong to `account`
    wrong_parameters: dict[str, str] = field(default_factory=dict)
    limit: tuple[str, str] | None = None  # a file, and a line that leaves too few file descriptors
    writes_at_start: bool = True  # needs blocks of its volume; all need inodes
    needs_peer: bool = False
    monitors_peer: bool = False
    monitor_check_level: int = 0
    start_timeout_s: int = 12


@dataclass(frozen=True)
class Image:
    """What is installed once for all incidents of a service."""

    packages: tuple[str, ...] = ()
    script: str = ""


_SMALL_INNODB = "--innodb-log-file-size=8M --innodb-buffer-pool-size=16M"
IMAGES = {
    "nginx": Image(("nginx", "libnginx-mod-stream")),
    "apache": Image(
        ("apache2", "apache2-bin", "libaprutil1", "libapr1"), "a2enmod ssl proxy_http; a2dissite 000-default"
    ),
    "haproxy": Image(("haproxy", "libopentracing-c-wrapper0", "liblua5.3-0")),
    "postgresql": Image(
        ("postgresql-15", "postgresql-client-15"),
        f"runuser -u postgres -- {POSTGRESQL}/initdb --no-sync --wal-segsize=1 /var/lib/postgresql/empty",
    ),
    "mariadb": Image(
        ("mariadb-server-core", "mariadb-client-core", "liburing2"),
        f"useradd --system mysql; mariadb-install-db --datadir=/var/lib/mysql --user=mysql --skip-test-db {_SMALL_INNODB}",
    ),
    "redis": Image(("redis-server", "liblzf1", "libjemalloc2")),
    "inhouse": Image(),
}


def _certificate(stem: str, names: Names, owner: str = "root") -> str:
    return f"""
        openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 700 -subj /CN={names.host} \\
            -keyout {stem}.key -out {stem}.crt
        chown {owner}: {stem}.key {stem}.crt; chmod 600 {stem}.key
    """


def _moved(path: str, random: Random) -> str:
    """Return a path that does not exist, as after a move that was only planned."""
    folder, _, name = path.rpartition("/")
    return random.choice([f"{folder}/{word(random)}/{name}", f"{folder}/{word(random)}-{name}"])


def _missing_page(names: Names) -> str:
    return f"curl -s http://{names.address}:{names.port}/favicon.ico"


def nginx(names: Names, random: Random) -> Service:
    """Return a web server whose monitor asks a backend through it."""
    main, site = "/etc/nginx/nginx.conf", f"/etc/nginx/conf.d/{names.app}.conf"
    tls, snippet = f"/etc/nginx/tls/{word(random)}", f"/etc/nginx/snippets/{word(random)}.conf"
    module = "/usr/lib/nginx/modules/ngx_stream_module.so"
    return Service(
        agent="ocf:heartbeat:nginx",
        parameters={
            "configfile": main,
            "httpd": "/usr/sbin/nginx",
            "status10url": f"http://127.0.0.1:{names.port}/health",
            "status10regex": "alive",
        },
        files={
            main: f"""
                user www-data;
                pid {names.volume}/nginx.pid;
                error_log /var/log/nginx/error.log;
                include /etc/nginx/modules-enabled/*.conf;
                events {{ worker_connections 256; }}
                http {{
                    access_log /var/log/nginx/access.log;
                    include /etc/nginx/conf.d/*.conf;
                }}
                stream {{
                    server {{ listen {names.port + 2}; proxy_pass {names.peer_address}:{PEER_PORT}; }}
                }}
            """,
            site: f"""
                server {{
                    listen {names.port};
                    listen {names.port + 1} ssl;
                    ssl_certificate {tls}.crt;
                    ssl_certificate_key {tls}.key;
                    include {snippet};
                    client_max_body_size 8m;
                    root /var/www/html;
                    location /health {{ proxy_pass http://{names.peer}:{PEER_PORT}; }}
                }}
            """,
            snippet: "add_header X-Frame-Options DENY;\n",
        },
        setup="mkdir -p /var/log/nginx /etc/nginx/tls" + _certificate(tls, names),
        stop_commands=("nginx -s quit", "killall nginx"),
        client_error=_missing_page(names),
        config=site,
        directive="client_max_body_size",
        host=names.peer,
        needed_files=(f"{tls}.crt", f"{tls}.key", snippet, main),
        library=module,
        packages=("libnginx-mod-stream",),
        wrong_modes=(("/usr/sbin/nginx", "755", "644"),),
        wrong_parameters={"configfile": _moved(main, random)},
        needs_peer=True,
        monitors_peer=True,
        monitor_check_level=10,
    )


def apache(names: Names, random: Random) -> Service:
    """Return a web server whose monitor asks a backend through it."""
    main, site = "/etc/apache2/apache2.conf", f"/etc/apache2/sites-available/{names.app}.conf"
    tls, snippet = f"/etc/apache2/tls/{word(random)}", f"/etc/apache2/{word(random)}.inc"
    return Service(
        agent="ocf:heartbeat:apache",
        parameters={
            "configfile": main,
            "statusurl": f"http://127.0.0.1:{names.port}/health",
            "httpd": "/usr/sbin/apache2",
            "testregex": "alive",
        },
        files={
            "/etc/apache2/ports.conf": f"Listen {names.port}\nListen {names.host}:{names.port + 1}\n",
            site: f"""
                ServerName {names.host}
                Include {snippet}
                KeepAliveTimeout 4
                ProxyPass /health http://{names.peer_address}:{PEER_PORT}/ retry=0
                <VirtualHost *:{names.port + 1}>
                    SSLEngine on
                    SSLCertificateFile {tls}.crt
                    SSLCertificateKeyFile {tls}.key
                </VirtualHost>
            """,
            snippet: "TraceEnable off\n",
        },
        setup=f"""
            mkdir -p /var/log/apache2 /etc/apache2/tls /run/apache2
            ln -s ../sites-available/{names.app}.conf /etc/apache2/sites-enabled/
            sed -i 's#APACHE_PID_FILE=.*#APACHE_PID_FILE={names.volume}/apache2.pid#' /etc/apache2/envvars
        """
        + _certificate(tls, names),
        stop_commands=("apache2ctl stop", "killall apache2"),
        client_error=_missing_page(names),
        config=site,
        directive="KeepAliveTimeout",
        host=names.host,
        needed_files=(f"{tls}.crt", f"{tls}.key", snippet, main),
        library=random.choice([f"{LIBRARIES}/libaprutil-1.so.0", "/usr/lib/apache2/modules/mod_proxy_http.so"]),
        packages=("libaprutil1", "libapr1", "apache2-bin"),
        wrong_modes=(("/usr/sbin/apache2", "755", "644"),),
        wrong_parameters={
            "configfile": _moved(main, random),
            "statusurl": f"http://127.0.0.1:{names.port + 10}/health",
        },
        needs_peer=True,
        monitors_peer=True,
    )


def haproxy(names: Names, random: Random) -> Service:
    """Return a load balancer under its init script."""
    config, page, blocked = (f"/etc/haproxy/{name}" for name in ("haproxy.cfg", f"{word(random)}.http", word(random)))
    return Service(
        agent="lsb:haproxy",
        parameters={},
        files={
            config: f"""
                global
                    log /dev/log local0
                    user haproxy
                    group haproxy
                    stats socket {names.volume}/admin.sock
                    maxconn {random.randint(4, 9)}00
                defaults
                    mode http
                    log global
                    timeout connect 5s
                    timeout client 30s
                    timeout server 30s
                    errorfile 503 {page}
                frontend {names.app}
                    bind {names.address}:{names.port}
                    http-request deny if {{ src -f {blocked}.lst }}
                    default_backend pool
                backend pool
                    balance roundrobin
                    server first {names.peer}:{PEER_PORT}
            """,
            page: "HTTP/1.0 503 Service Unavailable\r\n\r\n",
            f"{blocked}.lst": "203.0.113.0/24\n",
        },
        setup="",
        stop_commands=("service haproxy stop", "killall haproxy"),
        client_error=f"curl -s -X 'NO SUCH' http://{names.address}:{names.port}/",
        config=config,
        directive="balance",
        host=names.peer,
        needed_files=(page, f"{blocked}.lst"),
        library=f"{LIBRARIES}/libopentracing-c-wrapper.so.0",
        packages=("libopentracing-c-wrapper0", "liblua5.3-0"),
        limit=("/etc/default/haproxy", "ulimit -n 256"),
        writes_at_start=False,
    )


def postgresql(names: Names, random: Random) -> Service:
    """Return a database whose agent waits for it until the timeout."""
    folder, data = f"/etc/postgresql/15/{names.app}", f"{names.volume}/{random.choice(['pgdata', 'main', 'db'])}"
    config, tls = f"{folder}/postgresql.conf", f"{folder}/{word(random)}"
    return Service(
        agent="ocf:heartbeat:pgsql",
        parameters={
            "pgctl": f"{POSTGRESQL}/pg_ctl",
            "psql": f"{POSTGRESQL}/psql",
            "pgdata": data,
            "pgport": str(names.port),
            "config": config,
            "socketdir": "/var/run/postgresql",
            "logfile": f"/var/log/postgresql/postgresql-15-{names.app}.log",
        },
        files={
            config: f"""
                listen_addresses = '{names.host}'
                port = {names.port}
                hba_file = '{folder}/pg_hba.conf'
                unix_socket_directories = '/var/run/postgresql'
                shared_buffers = 16MB
                max_connections = 20
                ssl = on
                ssl_cert_file = '{tls}.crt'
                ssl_key_file = '{tls}.key'
                log_line_prefix = '%m [%p] %q%u@%d '
            """,
            f"{folder}/pg_hba.conf": "local all all peer\nhost all all 192.168.200.0/24 scram-sha-256\n",
        },
        setup=f"""
            install -d -o postgres -g postgres /var/run/postgresql /var/log/postgresql
            mv /var/lib/postgresql/empty {data}; chown -R postgres: {folder}
        """
        + _certificate(tls, names, "postgres"),
        stop_commands=(f"-u postgres {POSTGRESQL}/pg_ctl -D {data} stop -m fast",),
        client_error=f"{POSTGRESQL}/psql -p {names.port} -U {word(random)} -c 'select 1'",
        config=config,
        directive="max_connections",
        host=names.host,
        needed_files=(f"{tls}.crt", f"{tls}.key", f"{folder}/pg_hba.conf", config),
        library=f"{LIBRARIES}/libicui18n.so.72",
        packages=("postgresql-client-15",),
        wrong_modes=((data, "700", "775"), (f"{tls}.key", "600", "644"), (f"{folder}/pg_hba.conf", "644", "200")),
        account="postgres",
        owned=(data, f"{tls}.key"),
        wrong_parameters={"pgdata": _moved(data, random), "pgport": str(names.port + 10)},
        limit=(f"/etc/security/limits.d/{word(random)}.conf", f"postgres - nofile {random.randint(24, 48)}"),
    )


def mariadb(names: Names, random: Random) -> Service:
    """Return a database under the agent for MySQL."""
    config, tls, data = f"/etc/mysql/{names.app}.cnf", f"/etc/mysql/{word(random)}", f"{names.volume}/mysql"
    return Service(
        agent="ocf:heartbeat:mysql",
        parameters={
            "binary": "/usr/sbin/mariadbd",
            "client_binary": "mariadb",
            "config": config,
            "datadir": data,
            "log": f"/var/log/mysql/{random.choice(['error', names.app])}.log",
        },
        files={
            config: f"""
                [mysqld]
                bind-address = {names.host}
                port = {names.port}
                skip-name-resolve
                max_connections = 20
                innodb_log_file_size = 8M
                innodb_buffer_pool_size = 16M
                ssl_cert = {tls}.crt
                ssl_key = {tls}.key
            """
        },
        setup=f"install -d -o mysql -g adm /var/log/mysql; mv /var/lib/mysql {data}"
        + _certificate(tls, names, "mysql"),
        stop_commands=("mariadb -e shutdown", "killall mariadbd"),
        client_error=f"mariadb -u {word(random)} -e 'select 1'",
        config=config,
        directive="max_connections",
        host=names.host,
        needed_files=(f"{tls}.crt", f"{tls}.key", config),
        library=f"{LIBRARIES}/liburing.so.2",
        packages=("liburing2", "mariadb-server-core", "mariadb-client-core"),
        wrong_modes=((f"{data}/ibdata1", "660", "440"), (data, "700", "500"), (config, "644", "600")),
        account="mysql",
        owned=(data, f"{data}/ibdata1", f"{tls}.key"),
        wrong_parameters={"datadir": _moved(data, random), "config": _moved(config, random), "user": word(random)},
        limit=(f"/etc/security/limits.d/{word(random)}.conf", f"mysql - nofile {random.randint(12, 18)}"),
        start_timeout_s=25,
    )


def redis(names: Names, random: Random) -> Service:
    """Return a cache under its init script, whose start always succeeds: only the monitor fails."""
    config, data, log = "/etc/redis/redis.conf", f"{names.volume}/redis", f"/var/log/redis/{names.app}.log"
    users, included = f"/etc/redis/{word(random)}.acl", f"/etc/redis/{word(random)}.conf"
    client = f"redis-cli -h {names.address} -p {names.port}"
    return Service(
        agent="lsb:redis-server",
        parameters={},
        files={
            config: f"""
                daemonize yes
                pidfile /run/redis/redis-server.pid
                logfile {log}
                bind {names.host}
                port {names.port}
                protected-mode no
                unixsocket {data}/redis.sock
                dir {data}
                appendonly yes
                maxclients 200
                aclfile {users}
                include {included}
            """,
            users: "user default on nopass ~* &* +@all\n",
            included: "maxmemory 64mb\n",
        },
        setup=f"""
            install -d -o redis -g redis -m 750 /var/log/redis {data}; install -o redis -g adm -m 640 /dev/null {log}
            chown redis: {users} {config}; chmod 640 {users} {config}
            sed -i "s/^ULIMIT=.*/ULIMIT=4096/" /etc/default/redis-server
        """,
        stop_commands=(f"{client} shutdown", "service redis-server stop"),
        client_error=f"{client} post /",
        config=config,
        directive="maxclients",
        host=names.host,
        needed_files=(users, included, config),
        library=f"{LIBRARIES}/{random.choice(['liblzf.so.1', 'libjemalloc.so.2'])}",
        packages=("liblzf1", "libjemalloc2"),
        wrong_modes=((data, "750", "550"), (users, "640", "200"), (log, "640", "440")),
        account="redis",
        owned=(data, users, log, config),
        limit=("/etc/default/redis-server", f"ULIMIT={random.randint(16, 30)}"),
        writes_at_start=False,
    )
