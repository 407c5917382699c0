r"""Secrets in the configurations of services whose names do not tell them, or whose syntax is their own: one row each.

Sources: the manuals of PostgreSQL (pgpass), HAProxy, nginx, Apache httpd, Tomcat and Postfix; the annotated redis.conf
and squid.conf; slapd-config(5), with the folded lines of LDIF; targets.conf(5).
"""

from collectors.redaction.patterns.pattern import SecretPattern

FOLD = rb"(?:\n )?"  # LDIF may break a line anywhere
CREDENTIALS = FOLD.join(bytes([letter]) for letter in b"credentials=") + FOLD
FIELD = rb"(?:[^:\s\\]|\\.){1,80}"  # of pgpass
RULES = rb"(?:[^\s>#][^\s]{0,200} ){1,30}"  # of a user of Redis
PASSWORDS = rb"(?:[>#](?P<a>\S{1,200}))(?: [>#](?P<b>\S{1,200}))?(?: [>#](?P<c>\S{1,200}))?"

SETTINGS = (
    SecretPattern("pgpass", (b"432:", b":5433:", b":5434:", b":*:"), rb"(?:(?:(?<=:\d)|(?<=:\d\d))432|:543[34]|:\*):" + FIELD + b":" + FIELD + rb":(?P<a>(?:[^:\r\n\\]|\\.){1,400}?)[ \t]*$", "db01:5432:*:replicator:«Kx7.pQ2»\n"),
    SecretPattern("password", (b"passp", b"passw"), rb"""pass(?:phrase|word)_(?:command|cmd)[ \t=]{1,8}["']?(?:/usr)?(?:/bin/)?(?:echo|printf)(?: -n)? ["']{0,2}(?P<a>[^\n"'|$]{1,400})""", "ssl_passphrase_command = 'echo «Kx7.pQ2»'"),
    SecretPattern("password", (b"passw",), rb"password_maps[ \t]*=[^\n]{0,200}?(?:static:|inline:\{[^=\n]{1,200}=[ ]?)[^\s:]{1,200}:(?P<a>[^\s}]{1,200})", "smtp_sasl_password_maps = static:relay:«Kx7.pQ2»"),
    SecretPattern("password", (b"Passp",), rb"(?<=SessionCrypto)Passphrase[ \t]+(?![\"']?exec:)(?P<a>[^\r\n]{1,400})", "SessionCryptoPassphrase «Kx7.pQ2 Zk2.Lw9»"),
    SecretPattern("password", (b"\nuser ", b" on >", b" on ~"), rb"(?:\nuser \S{1,80} (?=[^\n]{0,400}?\bo(?:n|ff) )" + RULES + rb"| on (?:[~&+-]\S{0,80} ){1,8}| on (?=>\S{1,200} (?:[~&+>-]|all)))" + PASSWORDS, "\nuser ha ~* +@all on >«Kx7.pQ2»"),
    SecretPattern("renamed command", (b"rename-command",), rb"""rename-command[ \t]+\w{1,40}[ \t]+["']?(?P<a>[^\s"']{1,200})""", "rename-command CONFIG «b840fc02d5240454»"),
    SecretPattern("password", (b"stats auth", b"stats\tauth"), rb"""stats[ \t]auth[ \t]+["']?[^\s:]{1,80}:(?P<a>[^\s"']{1,200})""", "stats auth admin:«Kx7.pQ2»"),
    SecretPattern("password", (b"-check send",), rb"""-check send(?:-lf)?[ \t]+["']?(?i:AUTH|PASS)\\? (?:[^\s\\]{1,80}\\? (?!comment ))?(?P<a>[^\s\\"']{1,200})""", r"tcp-check send AUTH\ «Kx7.pQ2»\r\n"),
    SecretPattern("authorization", (b"uthorization",), rb"uthorization:\\ (?:Basic|Bearer)\\ (?P<a>[^\s\\]{4,4096})", r"option httpchk GET / HTTP/1.1\r\nAuthorization:\ Basic\ «aGE6S3g3LnBRMg==»"),
    SecretPattern("token", (b"hdr(", b"$http_", b"$arg_"), rb"""(?:hdr\(|\$http_|\$arg_)[\w-]{0,40}(?i:token|key|secret|password)\)?[ \t]+(?:!?=[ \t]+|-m str[ \t]+|-i[ \t]+|(?<=\) ))["']?(?P<a>[^\s"'$)}{-][^\s"')]{5,200})""", 'if ($http_x_api_key != "«Kx7.pQ2»") {'),
    SecretPattern("secret of links", (b"secure_link_md5",), rb"""secure_link_md5[ \t]+["']?(?:\$\w{1,40}){0,9}[ ]?(?P<a>(?<!\w)[^\s"';$]{1,200})""", 'secure_link_md5 "$secure_link_expires$uri «Kx7.pQ2»";'),
    SecretPattern("shutdown word", (b'shutdown="',), rb'(?<=["\s]\s)shutdown="(?!SHUTDOWN"|\d{1,12}"|true"|false")(?P<a>[^"\n]{1,200})"', '<Server port="8005" shutdown="«Kx7.pQ2»">'),
    SecretPattern("password", (b"olcSync", b"olcDb"), rb"olc(?:Sync[rR]epl|DbACLBind|DbIDAssertBind):(?:[^\n]|\n ){0,2000}?" + CREDENTIALS + rb'(?:"(?P<a>(?:[^"\n]|\n ){1,400})"|(?P<b>(?:\S|\n ){1,400}))', "olcSyncrepl: rid=1 creden\n tials=«Kx7.pQ2» retry=60"),
    SecretPattern("password", (b"PW:", b"Passw"), rb"(?:(?<=olcRoot)PW|(?<=user)Password)::? (?P<a>\S{1,400}(?:\n \S{1,400}){1,20})", "olcRootPW:: «e1NTSEF9WmsyTHc5\n c0J2NFRuRW8wUg==»"),
    SecretPattern("password", (b"_bind,",), rb'_bind,\s{0,80}\{"[^"\n]{1,400}",\s{0,80}"(?P<a>[^"\n]{1,400})"', '{dn_lookup_bind, {"cn=ha", "«Kx7.pQ2»"}}'),
    SecretPattern("CHAP password", (b"inguser", b"ingUser"), rb"(?<=com|tgo)ing[uU]ser[ \t]+\S{1,80}[ \t]+(?P<a>\S{1,200})", "incominguser ha «Kx7.pQ2»"),
)  # fmt: skip
