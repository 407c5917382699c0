r"""Secrets in the logs of services, which quote their own configuration and command lines: one row each.

Sources: config.c of Redis and cache_cf.cc of Squid (the line that they refuse), wsrep_sst.cc of MariaDB, amqp_client.hrl
of RabbitMQ, the action line of rsyslog's ommysql, QEMU's secret object, and heartbeat/oracle of resource-agents.
"""

from collectors.redaction.patterns.model import REST_OF_COMMAND, SecretPattern

WORD = rb"""(?:"(?P<a>[^"\n]{1,400})"|(?P<b>[^\s"';]{1,400}))"""  # of a configuration, quoted or not
SQL_WORD = rb"(?P<a>\w[^\s\"';]{1,200})"  # Oracle and HANA take a password without quotes
RULES = rb"(?:[^\s>#][^\s]{0,200} ){1,30}"  # of a user of Redis
PASSWORDS = rb"(?:[>#](?P<a>\S{1,200}))(?: [>#](?P<b>\S{1,200}))?(?: [>#](?P<c>\S{1,200}))?"

SERVICES = (
    SecretPattern("password", (b"\nuser ", b" on >", b" on ~"), rb"(?:\nuser \S{1,80} (?=[^\n]{0,400}?\bo(?:n|ff) )" + RULES + rb"| on (?:[~&+-]\S{0,80} ){1,8}| on (?=>\S{1,200} (?:[~&+>-]|all)))" + PASSWORDS, "\nuser ha ~* +@all on >«Kx7.pQ2»"),
    SecretPattern("password", (b"password is generated for ",), rb"password is generated for \S{1,300}: (?P<a>\S{1,200})", "A temporary password is generated for root@localhost: «>Kx7,p;Q(2»"),
    SecretPattern("password", (b"wsrep_",), rb"wsrep_sst_" + REST_OF_COMMAND + rb"""--auth[ =]['"]?[^\s:'"]{1,80}:(?P<a>[^\s'"]{1,200})""", "wsrep_sst_mariabackup --role 'donor' --auth 'sst:«Kx7.pQ2»' --datadir /srv", (b"--auth",)),
    SecretPattern("password", (b">>> '",), rb">>> '(?i:requirepass|masterauth|primaryauth|tls-(?:client-)?key-file-pass|sentinel sentinel-pass)[ \t]+(?P<a>[^\n]{1,400})'", ">>> 'masterauth «Kx7.pQ2 yes»'"),
    SecretPattern("password", (b">>> '",), rb">>> '(?i:requirepass|masterauth|primaryauth)[ \t]+" + WORD, """>>> 'requirepass "«Kx7 pQ2»" yes'"""),
    SecretPattern("secret of QEMU", (b'"qom-type":"secret"',), rb'"qom-type":"secret",[^{}\n]{0,400}?"data":"(?P<a>[^"\n]{1,4096})"', """-object '{"qom-type":"secret","id":"disk0","data":"«S3g3LnBRMg==»"}'"""),
    SecretPattern("password", (b":ommysql:", b":ompgsql:"), rb":om(?:my|pg)sql:(?:[^\s,]{0,253},){3}(?P<a>[^\s;]{1,200})", "mail.* :ommysql:db01,logs,writer,«Kx7.pQ2»;format"),
    SecretPattern("password", (b"LibdbiPassword ",), rb"LibdbiPassword[ \t]+" + WORD, "$ActionLibdbiPassword «Kx7.pQ2»"),
    SecretPattern("password", (b"cache_peer ",), rb"cache_peer " + REST_OF_COMMAND + rb"login=(?!NEGOTIATE:)[^\s:]{1,80}:(?P<a>\S{1,200})", "Bungled squid.conf line 9: cache_peer up parent 3128 0 login=ha:«Kx7.pQ2» x", (b"login=",)),
    SecretPattern("password", (b"cachemgr_passwd ", b"insecure-password "), rb"(?:cachemgr_passwd|insecure-password)[ \t]+(?!(?:none|disable)\b)" + WORD, "user ha insecure-password «Kx7.pQ2» groups admins"),
    SecretPattern("password", (b"{amqp_params_network,",), rb'\{amqp_params_network,\s{0,80}<<"[^"\n]{0,200}">>,\s{0,80}<<"(?P<a>[^"\n]{1,400})">>', '{amqp_params_network,<<"ha">>,<<"«Kx7.pQ2»">>,<<"/">>}'),
    SecretPattern("password", (b"create user ", b"alter user ", b"CREATE USER ", b"ALTER USER "), rb"(?i:\w+ user \S{1,200} identified by (?!password |values |random ))" + WORD, "alter user monitor identified by «Kx7.pQ2»;"),
    SecretPattern("password", (b"CREATE USER ", b"ALTER USER "), rb"\w+ USER \S{1,200} PASSWORD (?!(?i:expire|history|reuse|require|null)\b)" + SQL_WORD, "ALTER USER BACKUP PASSWORD «Kx7pQ2»;"),
    SecretPattern("password", (b"CONNECT TO ", b"connect to "), rb"(?i:connect to \S{1,200} identified by (?!values ))" + SQL_WORD, "CREATE DATABASE LINK far CONNECT TO app IDENTIFIED BY «Kx7pQ2» USING 'far'"),
    SecretPattern("password", (b"KEY MANAGEMENT ", b"key management "), rb"(?i:key management [^\n]{1,200}? identified by (?!external ))" + SQL_WORD, "ADMINISTER KEY MANAGEMENT SET KEYSTORE OPEN IDENTIFIED BY «Kx7pQ2»", (b"IDENTIFIED", b"identified")),
    SecretPattern("password", (b'connect "',), rb'connect "[\w$#]{1,128}"/"(?P<a>[^"\n]{1,200})"', 'connect "monitor"/"«Kx7.pQ2»"'),
)  # fmt: skip
