"""Lists what the software joins to names that it does not know beforehand.  The texts have zeros for their digits.

Sources: the operation keys and generated ids of Pacemaker, pcs and crmsh, systemd.unit(5), sysctl(8), cmap_keys(7),
logrotate(8), the kernel's messages, and the names of the cluster's packages in Debian, RHEL and SLES.
"""

from ha_report.common.safe_regex import lazy_compile

_OPERATIONS = (
    "start|stop|monitor|status|promote|demote|notify|reload|reload-agent|migrate_to|migrate_from|last|last_failure"
)
_OF_CLUSTER = (
    rf"(?<=[_#.])(?:{_OPERATIONS}|(?:confirmed-)?(?:pre|post)_notify_[a-z]+|running|stopped|promoted|demoted|delete|cancel"
    r"|clear_failcount|asyncmon|metadata)_0+"
    rf"|(?<=-)(?:{_OPERATIONS})-0+[a-z]{{0,3}}|(?:interval|timeout)-0+[a-z]{{0,3}}"
    r"|(?:instance|meta)_attributes(?:-0+)?|(?:cib-bootstrap|rsc|op|rsc_defaults|op_defaults)-options|(?:status|nodes)-0+(?=-)"
    r"|(?<=-)(?:rule|expr|expression|operations|[Mm]andatory|INFINITY)(?:-0+)?"
    r"|\A(?:[a-z]|ocf_heartbeat|ocf_pacemaker|PCMK|OCF|OCF_RESKEY|(?:OCF_RESKEY_)?CRM_meta|CRM_alert|HA|SBD)(?=_)"
    r"|(?:0+(?:\.0+)?(?:[dhms]|ms)){1,4}-interval"
    rf"|\A(?:{_OPERATIONS})_clone"  # as HANA's agents log them
    r"|(?:hana|lpa)_[a-z][a-z0]{2}(?=_)|(?:qb|pe_calc|send_arp|election)(?=-)|(?<=-)0{10}-0+|PGSQL\.0+|(?<=-)(?:podman|docker|rkt)-0+"
)
_OF_SYSTEM = (
    r"(?:session-c?|user[-@]|user-runtime-dir@)0+(?=\.s)|root(?=@(?:notty|pts|localhost))|\Ado(?:_[a-z]+){1,4}"
    r"|(?:log|messages|syslog|secure|debug|cron|xml|txt|so)(?:-0{8,}|\.0+)|0{1,3}(?:[_-]0{1,3}){3}"  # the last is an address
    r"|(?:utf0+(?:mb0)?|latin0)(?:_[a-z0]+){0,3}_(?:ci|cs|bin)"  # a collation
    r"|tag#0+|minor-0+|dm-0+(?:-0)?|SCSI-0|AES-000(?:-[A-Z]{3})?|(?:pc|redhat|suse)-linux-gnu"
    r"|postgresql@00?(?:\.0)?(?:-main)?|\A[a-z][a-z0_.]{0,80}\+0x[0a-f]+"  # the last is a frame of a call trace
    r"|(?:\A|(?<=\.))(?:kernel|vm|core|stats|services|ipcs)(?=\.[a-z])"
)
_PACKAGE = (
    r"\A(?:pacemaker|corosync|(?:resource|fence)-agents|libqb|kernel|drbd|sbd|booth|pcs|crmsh|SAPHanaSR|postgresql|mariadb|galera)"
    r"(?:-(?:libs|cli|cluster|common|schemas|tools|default|core|all|sap|hana|kmp|devel|utils|client|angi|ScaleOut|modules)){1,3}"
    r"|galera-0\Z|MariaDB-0|postgresql-00(?=-[a-z]|\.|\Z)"
)
_ENDING_OF_FILE = (
    r"(?<=\.)(?:service|socket|target|timer|mount|slice|scope|device|path|conf|cfg|cnf|ini|xml|json|ya?ml|toml|txt|log|pid|sock|lock"
    r"|state|sh|py|pl|rb|so|ko|c|d|gz|bz0|xz|zst|tar|raw|sig|last|tmp|old|new|bak|orig|pem|crt|res|rules|html|php|sql|journal"
    r"|example|img|ibd|MAD|MAI|rdb|history)"
)
AFFIX = lazy_compile(rf"(?:{_OF_CLUSTER}|{_OF_SYSTEM}|{_PACKAGE}|{_ENDING_OF_FILE})(?![^\W_])")
UNITS_OF_PATHS = (".mount", ".device", ".automount", ".swap")  # they have a hyphen for each slash
# The tools put these beside the id of a resource.  The nodes of a bundle have its id and a digit.
BESIDE_RESOURCE = frozenset(
    f"{_OPERATIONS}|clone|master|bundle|meta|instance|params|parameters|order|colocation|location|on|with|after|before|then|set"
    "|prefer|ban|standby|count|failure|migrate|validate|methods|podman|docker|ip|0".split("|")
)
# These say in the id of a resource what kind it is.
KINDS_OF_RESOURCES = frozenset(
    "rsc res prm pri grp group cl cln clone ms msl mst master promotable bundle vip ip fs lv vg lvm drbd svc st stonith fence"
    " fencing".split()
)
