"""Common words that are not treated as secrets: cluster terms, words of error messages, and architectures.

A password that equals one of them is masked only where it is labelled.  Masking it everywhere would destroy evidence,
and the gaps would reveal it.
"""

from ha_report.common.safe_regex import lazy_compile

COMMON = frozenset(
    b"about access account action actions active address admin administrator after agent agents alert alerts allow apache"
    b" attribute attributes attrd auth authkey author auto available backup base before begin bind block blocked boolean booth"
    b" bridge bundle cached call cancel cancelled centos change changed check class clean cleanup clear clone cluster clustered"
    b" cluster01 clusterlabs command community complete completed config configuration configure configured confirmed connect"
    b" connected connection constraint container controld controller corosync count crash crmadmin crmd crmsh critical current daemon daemons data"
    b" database date debian debug default defaults delay delete demote demoted deny device devices diff directory disable"
    b" disabled disconnect disk docker domain done down drbd dummy election email enable enabled error errors ethernet eth0 event"
    b" events exec execute executed exit expected export external fail failcount failed failing failure fatal fedora fence fenced"
    b" fencer fencing file files filesystem final finished flag force found from function galera gateway generic get global good"
    b" group groups guest hacluster haclient halvm handle haproxy hash hash2 header heartbeat hello help high history home host hostname hosts"
    b" http https hypervisor ident idle ignore inactive info information init initialized input install installed instance"
    b" integer interface internal interval invalid ipaddr ipaddr2 ipmi ipmilan isolated journal kernel key keys kill known language"
    b" last level libvirt limit link linux list listen load local localhost location lock locked log logfile logger login logs long"
    b" lost lrmd machine main maintenance manage managed manager mandatory mark master matched may member members membership memory"
    b" message messages meta method migrate migration mirror mode module monitor monitoring mount mountpoint multicast mysql name"
    b" names network nfsserver nginx node nodeid node01 node02 node1 node2 nodes none normal notice notify null number offline okay online"
    b" open operation operations option optional options oracle order orphan output owner package pacemaker pacemakerd parameter"
    b" parameters parent partition pass passed passive passwd password path peer peers pending pengine permission pgsql ping"
    b" placement places plugin policy pool port postfix postgres postgresql power priority private probe process processes processed"
    b" promote promoted property protocol public query queue queued quorum quota ready reason reboot received recover recovery"
    b" redhat refresh regular release reload remote remove removed repair replica replication reply report request required reset"
    b" resolve resource resources respond response restart result results retry return ring role root rule run running runs runtime samba"
    b" schedule scheduler schema score scripts secondary secret section secure security select sender sending server service"
    b" services session set shadow shared shutdown signal simple single size slave slaves smtp snapshot socket soft source squid"
    b" standard standby start started starting state status stderr stdin stdout stickiness stonith stonithd stop stopped stopping"
    b" storage string success successful support suse suspend switch symmetric sync syslog system systemd table target tasks temp"
    b" template test testing text ticket time timed timeout timer token tomcat tool total trace track transition transport tries true trying"
    b" type ubuntu udpu unable unclean undef unknown unlock unmanaged unset unused update updated upgrade user username users valid"
    b" value values var verify version virtual virtualdomain vmware volume wait waiting warn warning watchdog weak welcome with"
    b" without workers world write xenserver yes".split()
)
# The first words of the texts of strerror(3), and those with which programs report on a file, a login or a token.
MESSAGE_WORDS = frozenset(
    b"a abort aborted accepted access address already an argument authentication authorization bad be been"
    b" being broken busy can can't cannot certificate closed connection corrupt could couldn't decrypt denied"
    b" device did directory disk does doesn't empty error exceeded exist exists expired failed failures file"
    b" format given got handshake has have host i/o illegal in inappropriate incorrect input/output"
    b" insufficient invalid is it large left line malformed many match mismatch missing must needs network no"
    b" not nothing of on open operation or parse password permission permissions permitted pipe provided read"
    b" read-only read-write refused rejected remote requires resource route short should space specified stale"
    b" structure successfully such supplied supported syntax temporarily temporary the this timed timeout to"
    b" too unable unauthorized unavailable unchanged unexpected unknown unreachable unreadable unrecognized"
    b" unsupported user value was were will wrong".split()
)
ARCHITECTURES = frozenset(
    b"all amd64 arm64 armel armhf i386 i586 i686 x86_64 aarch64 ppc64 ppc64el ppc64le s390x riscv64 noarch".split()
)
# Defaults of agents and services that also name an account, an attribute or a method.
SERVICE_DEFAULTS = frozenset(b"ocfmon userpassword scram-sha-256 infinity -infinity".split())
SYSTEM_USERS = frozenset(
    b"root hacluster haclient daemon bin sys sync games man lp mail news uucp proxy www-data backup list irc gnats nobody systemd-network"
    b" systemd-resolve systemd-timesync messagebus sshd chrony ntp apache mysql postgres oracle nginx named dbus polkitd tss rpc rpcuser"
    b" adm halt shutdown operator ftp postfix systemd-coredump unbound abrt cockpit-ws setroubleshoot tcpdump qemu libvirt nfsnobody"
    b" wheel sudo staff nogroup tty utmp kmem dialout cdrom floppy tape audio video render kvm lock crontab ssl-cert postdrop"
    b" redis rabbitmq memcached memcache mongodb ldap openldap dovecot dovenull wwwrun www coroqnetd statd tftp sssd nagios"
    b" zabbix prometheus pcp libvirt-qemu plugdev dip netdev maildrop ssh saslauth vmail mariadb etcd ceph gluster sapsys"
    b" dnsmasq haproxy squid bind tomcat syslog uuidd avahi avahi-autoipd landscape pollinate fwupd-refresh usbmux rtkit"
    b" colord geoclue dhcpcd libstoragemgmt cockpit-wsinstance nscd nslcd".split()
)
ALL_WORDS = COMMON | MESSAGE_WORDS | ARCHITECTURES | SERVICE_DEFAULTS
PUNCTUATION = b".,:;"
TWO_WORDS = lazy_compile(rb"([A-Za-z][A-Za-z'/-]{0,20})[:,]? ([A-Za-z'/-]{1,20})(?![^\s.,:;)\]\"'])")


def is_common(word: bytes) -> bool:
    """Return whether a word is common, ignoring case and trailing punctuation."""
    return word.lower().rstrip(PUNCTUATION) in ALL_WORDS


def begins_message(text: bytes, begin: int) -> bool:
    """Return whether a message begins here, such as "Permission denied"."""
    words = TWO_WORDS.match(text, begin)
    return bool(words and words[1].lower() in MESSAGE_WORDS and is_common(words[2]))
