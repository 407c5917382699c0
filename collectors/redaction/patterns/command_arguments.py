r"""Secrets that are arguments of commands, in lists of processes, logs and traces of agents: one row each.

Sources: the manuals of the programs that are named.
"""

from collections.abc import Iterator

from collectors.redaction.patterns.model import (
    ARG,
    ATTACHED,
    EITHER,
    REST_OF_COMMAND,
    SEPARATE,
    UP_TO_NEXT_PROGRAM,
    SecretPattern,
    option_pattern,
)
from ha_report.common.safe_regex import lazy_compile
from ha_report.files.secret_names import is_secret_name, is_secret_value
from ha_report.files.sudo_arguments import Span

BR_TOOLS = (b"brbackup", b"brarchive", b"brconnect", b"brrestore", b"brrecover", b"brspace", b"brtools")
_NAME_OPTION = lazy_compile(rb""" (?:-[pn] ?|--(?:set-parameter|name|attr-name)[ =])["']?([\w.-]{1,64})""")
_VALUE_OPTION = lazy_compile(rb" (?:-[vUB] ?|--(?:parameter-value|attr-value|update|update-both)[ =])" + ARG)
_PROMPT = lazy_compile(rb"(?im)pass(?:word|phrase)(?: for [^\n:]{1,200})?[ \t]*:?[ \]\r]*$")
_PROMPT_RANGE = 2000  # bytes before the answer


def _value_of_secret_name(text: bytes, begin: int, end: int) -> Iterator[Span]:
    """Yield the value that one of Pacemaker's tools gives to a secret; its options may be in any order."""
    name, value = _NAME_OPTION.search(text, begin, end), _VALUE_OPTION.search(text, begin, end)
    if name and value and is_secret_name(name[1]) and is_secret_value(name[1], value[value.lastindex or 0]):
        yield value.span(value.lastindex or 0)


def _answer_to_prompt(text: bytes, begin: int, end: int) -> Iterator[Span]:
    """Yield what a verbose fence agent has sent, if the device has just asked for a password (fspawn in fencing.py)."""
    before = text[max(0, begin - _PROMPT_RANGE) : begin].removesuffix(b"Sent: ")
    if _PROMPT.search(before.rpartition(b"Sent: ")[2].partition(b"Received: ")[2]):
        yield begin, end


COMMANDS = (
    SecretPattern("password", (b"connect to ", b"CONNECT TO "), rb"(?i:connect to) \S{1,80} (?i:user) \S{1,80} (?i:using) ['\"]?(?P<a>[^\s'\"]{1,400})", "db2 connect to HA user db2inst1 using «Kx7.pQ2»"),
    SecretPattern("password", (b"sqlplus ", b"rman target ", b"expdp ", b"impdp ", b"dgmgrl "), rb"(?:sqlplus|rman target|expdp|impdp|dgmgrl)(?: -\w{1,8}){0,4} [\"']?[\w$#]{1,80}/(?P<a>[^\s@\"']{1,200})", "sqlplus -s sys/«Kx7.pQ2»@ORCL as sysdba"),
    SecretPattern("password", (b"connect ", b"CONNECT ", b"conn ", b"CONN "), rb"""(?:(?<=SQL> )|(?<=MAN> )|(?<=GRL> )|(?<=^)|(?<=["'])|(?=[^\n]{1,300}(?:@\w|(?i: as sys))))(?i:conn(?:ect)?(?: target| catalog| auxiliary)?) [A-Za-z][\w$#]{0,80}/"?(?P<a>[^\s@"';/]{1,200})(?![^\s@"';])""", "SQL> connect monitor/«Kx7.pQ2»", (b"/",)),
    SecretPattern("password", BR_TOOLS, rb"br" + REST_OF_COMMAND + rb""" -u(?:ser)? ["']?[\w$#]{1,80}/(?P<a>[^\s@"']{1,200})""", "brarchive -c -u system/«Kx7.pQ2» -sd", (b" -u",)),
    option_pattern("password", (b"sapgenpse",), (b"-x",), SEPARATE, "sapgenpse get_my_name -p SAPSSLS.pse -x «Kx7.pQ2»"),
    option_pattern("password", (b"sapgenpse",), (b"-z",), SEPARATE, "sapgenpse import_p12 -p SAPSSLS.pse -z «Kx7.pQ2» ha.p12"),
    SecretPattern("password", (b"/H/",), rb"""/H/[\w.:-]{1,253}(?:/S/\w{1,40})?/[WP]/(?P<a>[^\s/"']{1,200})""", "niping -c -H /H/10.0.0.1/W/«Kx7.pQ2»/H/erp"),
    SecretPattern("password", (b"set password ",), rb"set password \d+ ['\"]?(?P<a>[^\s'\"]{1,200})", "ipmitool user set password 2 «Kx7.pQ2»"),
    SecretPattern("password", (b"cibsecret ",), rb"cibsecret (?:-C )?set \S{1,200} \S{1,200} " + ARG, "cibsecret set fence1 passwd «Kx7.pQ2»"),
    SecretPattern("password", (b"resource secret ",), rb"resource secret \S{1,200} set \S{1,200} " + ARG, "crm resource secret fence1 set login «Kx7.pQ2»"),
    SecretPattern("password", (b"dbmcli",), rb"dbmcli" + REST_OF_COMMAND + rb"-u [^\s,]{1,80},(?P<a>\S{1,200})", "dbmcli -d HA1 -u control,«Kx7.pQ2» db_state", (b"-u ",)),
    SecretPattern("password", (b"chpasswd",), rb"chpasswd[ ]*<<<[ ]*[\"']?[\w-]+:(?P<a>[^\s\"']{1,200})", "chpasswd <<< hacluster:«Kx7.pQ2»"),
    SecretPattern("password", (b"echo ",), rb"""echo (?:-\w )?(?:["']?[\w-]{1,40}:(?P<a>[^\s"'|]{1,200})["']?[ ]*\|[ ]*(?:sudo )?chpasswd|["']?(?P<b>[^\s"'|]{1,200})["']?[ ]*\|[ ]*(?:sudo )?(?:passwd --stdin|sudo -S|smbpasswd|kinit|cryptsetup|ldapmodify))""", "echo '«Kx7.pQ2»' | passwd --stdin hacluster"),
    option_pattern("password", (b"ipmitool", b"ipmi-", b"ipmipower"), (b"-P",), EITHER, "/usr/bin/ipmitool -I lanplus -H 10.0.0.1 -p 623 -U root -P «Kx7.pQ2» chassis power status"),
    option_pattern("password", (b"ipmitool", b"ipmi-", b"ipmipower"), (b"-k", b"-y"), EITHER, "ipmitool -U root -P «Kx7.pQ2» -y «0f1e2d3c4b5a» chassis power status"),
    option_pattern("password", (b"fence_",), (b"-p", b"-P"), SEPARATE, "fence_ipmilan -a 10.0.0.1 -l root -p «Kx7.pQ2» -o status", UP_TO_NEXT_PROGRAM),
    option_pattern("password", (b"fence_",), (b"-p",), ATTACHED, "fence_ipmilan -a 10.0.0.1 -l root -p«Kx7.pQ2» -o status", UP_TO_NEXT_PROGRAM),
    option_pattern("cloud key", (b"fence_aws", b"fence_aliyun", b"fence_openstack"), (b"-s",), SEPARATE, "fence_aws -n i-1 -s «Zk2Lw9sBv4TnEo0Rg5» -r us"),
    option_pattern("password", (b"ipmi-", b"ipmipower", b"bmc-"), (b"-p",), SEPARATE, "ipmi-power -h 10.0.0.1 -u root -p «Kx7.pQ2» -s"),
    option_pattern("SNMP community", (b"fence_",), (b"-c",), SEPARATE, "fence_ifmib -a sw1 -c «n0tpublic» -n 3", UP_TO_NEXT_PROGRAM),
    option_pattern("SNMP community", (b"snmp",), (b"-c",), EITHER, "snmpset -v 2c -c «n0tpublic» pdu1 .1.3 i 2"),
    option_pattern("SNMP user", (b"snmp",), (b"-A",), EITHER, "snmpget -v3 -u ha -a SHA -A «auth-Kx7pQ2» pdu1 .1.3"),
    option_pattern("SNMP user", (b"snmp",), (b"-X",), EITHER, "snmpget -v3 -u ha -x AES -X «priv-Kx7pQ2» pdu1 .1.3"),
    option_pattern("password", (b"mysql", b"mariadb", b"xtrabackup", b"innobackupex"), (b"-p",), ATTACHED, "mysql -u root -p«Kx7.pQ2» -e status"),
    option_pattern("password", (b"sshpass",), (b"-p",), EITHER, "sshpass -p «Kx7.pQ2» ssh node02"),
    option_pattern("password", (b"ldap",), (b"-w",), EITHER, "ldapsearch -x -D cn=ha -w «Kx7.pQ2»"),
    option_pattern("password", (b"ldappasswd",), (b"-s",), EITHER, "ldappasswd -x -D cn=ha -s «Kx7.pQ2» cn=ha"),
    option_pattern("password", (b"ldappasswd",), (b"-a",), EITHER, "ldappasswd -x -s «Kx7.pQ2» -a «Qx7.pQ2» cn=ha"),
    option_pattern("password", (b"kadmin",), (b"-pw",), SEPARATE, "kadmin -w «Kx7.pQ2» addprinc -pw «Qx7.pQ2» ha"),
    option_pattern("password", (b"kadmin",), (b"-w",), SEPARATE, "kadmin -p admin -w «Kx7.pQ2» -q listprincs"),
    option_pattern("password", (b" login ",), (b"-p",), SEPARATE, "az login --service-principal -u x -p «Kx7.pQ2» --tenant y"),
    option_pattern("password", (b"isql", b"sqlcmd"), (b"-P",), ATTACHED, "isql -Uha -P«Kx7.pQ2»"),
    option_pattern("registration code", (b"SUSEConnect", b"suse_register"), (b"-r",), SEPARATE, "SUSEConnect -r «0A1B2C3D4E5F» -e x@y"),
    option_pattern("cluster key", (b"consul ", b"nomad ", b"serf "), (b"-encrypt", b"-token"), SEPARATE, "consul agent -encrypt «yAnz5TFlXXJte14tji3zg==»"),
    option_pattern("cookie", (b"beam", b"erl ", b"erlexec", b"rabbit", b"ejabberd"), (b"-setcookie",), SEPARATE, "beam.smp -name rabbit@node01 -setcookie «ZB1X99QKLM» -kernel"),
    option_pattern("password", (b"redis-cli",), (b"-a",), SEPARATE, "redis-cli -p 6379 -a «Kx7.pQ2» info"),
    option_pattern("password", (b"pcs ", b"stonith ", b"mongo", b"racadm", b"vmrun", b"sqlcmd", b"isql", b"hdbsql", b"useradd", b"usermod"), (b"-p", b"-P"), SEPARATE, "pcs host auth node01 -u hacluster -p «Kx7.pQ2»"),
    option_pattern("password", (b"pcs ",), (b"-p",), ATTACHED, "pcs cluster auth -u hacluster -p«Kx7.pQ2»", rb"(?=[^\n|;]{0,200}auth\b)" + REST_OF_COMMAND),
    option_pattern("password", (b"useradd", b"usermod", b"ipmi-", b"ipmipower", b"bmc-", b" login "), (b"-p",), ATTACHED, "docker login -u ha -p«Kx7.pQ2» registry"),
    SecretPattern("password", (b"rabbitmqctl",), rb"rabbitmqctl" + REST_OF_COMMAND + rb"(?:add_user|change_password|authenticate_user)[ ]+\S{1,80}[ ]+(?P<a>[^\s|;]{1,200})", "rabbitmqctl add_user ha «Kx7.pQ2»", (b"_user", b"_password")),
    SecretPattern("password", (b"lftp",), rb"lftp" + REST_OF_COMMAND + rb"""-u[ ]?["']?[^\s,"']{1,80},(?P<a>[^\s"']{1,200})""", "lftp -u ha,«Kx7.pQ2» sftp://x", (b"-u",)),
    SecretPattern("password", (b"freerdp",), rb"freerdp" + REST_OF_COMMAND + rb"/p:(?P<a>[^\s]{1,200})", "xfreerdp /u:ha /p:«Kx7.pQ2» /v:x", (b"/p:",)),
    SecretPattern("password", (b"sapcontrol",), rb"sapcontrol" + REST_OF_COMMAND + rb"-user \S{1,80} (?P<a>[^\s-][^\s]{0,200})", "sapcontrol -nr 00 -user ha1adm «Kx7.pQ2» -function GetProcessList", (b"-user",)),
    SecretPattern("password", (b"cryptsetup",), rb"cryptsetup" + REST_OF_COMMAND + rb"<<<[ ]*[\"']?(?P<a>[^\s\"']{1,200})", "cryptsetup open /dev/sdb x <<< «Kx7.pQ2»", (b"<<<",)),
    SecretPattern("password", (b"assword:", b"assphrase:"), rb"""ass(?:word|phrase):[^\n]{0,40}(?:\n[^\n]{0,40})?\bsend[ ]+(?:--[ ]+)?["'\\]{0,3}(?P<a>[^\s"'\\]{4,200})""", 'expect "*assword:*" ; send "«Kx7.pQ2»\\r"', (b"send",)),
    SecretPattern("cluster key", (b"nsupdate",), rb"nsupdate" + REST_OF_COMMAND + rb"-y[ ]?(?:[\w-]{1,40}:){1,2}(?P<a>[A-Za-z0-9+/=]{8,200})", "nsupdate -y hmac-sha256:ddns:«yAnz5TFlXXJte14tji3zg==»", (b"-y",)),
    SecretPattern("password", (b"user=", b"username="), rb"""(?<![?&])user(?:name)?=[\w.@/\\-]{1,80}%(?!(?:40|20|5[Cc])[A-Za-z][a-z.-]{1,80}(?![^\s,"'&]))(?P<a>[^\s,"'<]{2,200})""", "mount -t cifs //fs/x /mnt -o user=ha%«Kx7.pQ2»", (b"%",)),
    SecretPattern("CHAP secret", (b"ncomingUser", b"utgoingUser", b"ncominguser", b"utgoinguser"), rb"""\w{11}[= ]["']?[^\s,"']{1,256}[, ](?![A-Za-z]{1,40}=)(?P<a>[^\s"'<]{6,256})""", "OutgoingUser=target,«Kx7.pQ2»"),
    SecretPattern("CHAP secret", (b"=iscsi:",), rb"=iscsi:[^\s:@]{1,256}:(?P<a>[^\s:]{1,256})(?::[^\s:@]{1,256}:(?P<b>[^\s:]{1,256}))?@", "netroot=iscsi:ha:«Kx7.pQ2»:target:«Qx7.pQ2»@10.0.0.1::3260::iqn.2001-04.com.example:boot"),
    SecretPattern("cluster key", (b"totem.key ",), rb"totem\.key (?:str|bin) " + ARG, "corosync-cmapctl -s totem.key str «Kx7.pQ2»"),
    SecretPattern("password", (b"Sent: ",), rb"Sent: (?P<a>[^\r\n]{1,400}?)(?: +\])?[ \r]*$", "DEBUG: Received: Password :\nDEBUG: Sent: «Kx7.pQ2»\n", narrow=_answer_to_prompt),
    SecretPattern("password", (b"crm_resource ", b"crm_attribute ", b"attrd_updater "), rb"\w+(?P<a> [^\n|;]{1,1000})", "crm_resource -v «Kx7.pQ2» -r fence1 -p passwd", narrow=_value_of_secret_name),
    option_pattern("password", (b"openssl",), (b"-k", b"-K"), SEPARATE, "openssl enc -aes-256-cbc -k «Kx7.pQ2» -in x"),
    option_pattern("password", (b"unzip", b"zip "), (b"-P",), EITHER, "zip -r -P «Kx7.pQ2» out.zip x"),
    SecretPattern("password", (b"hdbuserstore",), rb"hdbuserstore" + REST_OF_COMMAND + rb"(?i:SET) \S{1,80} \S{1,200} \S{1,80} (?P<a>[^\s|;]{1,200})", "hdbuserstore SET KEY h:30013 SYSTEM «Kx7.pQ2»", (b"SET", b"set")),
    SecretPattern("password", (b"htpasswd",), rb"htpasswd" + REST_OF_COMMAND + rb" -\w{0,8}b\w{0,8} \S{1,200} \S{1,80} (?P<a>[^\s|;]{1,200})", "htpasswd -cb /etc/x admin «Kx7.pQ2»", (b" -",)),
    SecretPattern("password", (b"curl", b"etcdctl"), rb"(?:curl|etcdctl)" + REST_OF_COMMAND + rb"""(?<=[\s"',])(?:-\w{0,8}u|--user|--proxy-user|-U)["']?,?[ \t=]*["']?[^\s:"'=-][^\s:"']{0,80}:(?P<a>[^\s"']{1,200})""", "curl -s -u admin:«Kx7.pQ2» https://bmc/", (b" -", b"'-", b'"-',  b"-U", b"--user", b"--proxy-user")),
    SecretPattern("password", (b"smbclient", b"rpcclient", b"winexe", b"net ads", b"net rpc"), rb"[\w ]{1,40}" + REST_OF_COMMAND + rb"""-U[ \t]*["']?[^\s%"']{1,80}%(?P<a>[^\s"']{1,200})""", "smbclient //fs/x -U ha%«Kx7.pQ2»", (b"-U",)),
)  # fmt: skip
