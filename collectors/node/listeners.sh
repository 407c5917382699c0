#!/bin/sh
# Prints the listening sockets, each with its process and with what ties that process to a resource.  Part of the node
# program; see node.sh.  It reads /proc alone: ss may be missing, and an old one shows no units.
#
#   tcp 0.0.0.0:80 pid=4539 program=apache2 unit=pacemaker.service resource=WebSite
#
# A socket of the kernel has no process.  The last line is "end" if the list has all sockets with their processes.
#
# Sources: proc(5), proc_net_tcp of the kernel's documentation.

# shellcheck disable=SC2030,SC2031  # the callees of a loop run in its subshell

: "${own_id=}"

max_listeners=500

listeners() {
    local all_listeners listener_owners listener_marks listener_count listener_inode listener_text listener_pid
    [ -r /proc/net/tcp ] || return 127
    echo '# ha-report: listeners'
    all_listeners=$(listening_sockets | head -n $((max_listeners + 1)))
    listener_owners=$(owners_of_sockets "$all_listeners")
    listener_marks=$(resources_in_environments "$listener_owners")
    printf '%s\n' "$all_listeners" | {
        listener_count=0
        while read -r listener_inode listener_text; do
            [ -n "$listener_inode" ] || continue
            [ $((listener_count += 1)) -le $max_listeners ] || exit 0
            listener_pid=${listener_owners#*" $listener_inode="}
            [ "$listener_pid" = "$listener_owners" ] || describe_listener "${listener_pid%% *}"
            printf '%s\n' "$listener_text"
        done
        [ "${own_id:-$(id -u)}" != 0 ] || echo end
    }
} 2>/dev/null

# Prints "INODE PROTOCOL ADDRESS:PORT" for each.  The kernel lists TCP's listeners first, so no connection is read.
listening_sockets() {
    local is_little_endian socket_file socket_local socket_peer socket_state socket_inode socket_address
    case $(printf '\001\000' | od -An -tu2) in *256) is_little_endian='' ;; *) is_little_endian=yes ;; esac
    for socket_file in tcp tcp6 udp udp6; do
        [ -r "/proc/net/$socket_file" ] || continue
        while read -r _ socket_local socket_peer socket_state _ _ _ _ _ socket_inode _; do
            case $socket_file:$socket_state:$socket_peer in
            tcp*:0A:* | udp*:07:*:0000) ;;
            *:st:* | udp*) continue ;;
            *) break ;;
            esac
            decode_address "${socket_local%:*}"
            echo "$socket_inode ${socket_file%6} $socket_address:$((0x${socket_local#*:}))"
        done <"/proc/net/$socket_file"
    done
}

# Sets socket_address to the address $1, which is in words of eight hexadecimal digits in the machine's byte order.
decode_address() {
    local address_rest address_word
    address_rest=$1
    set --
    while [ ${#address_rest} -ge 8 ]; do
        address_word=$((0x${address_rest%"${address_rest#????????}"})) address_rest=${address_rest#????????}
        if [ -n "$is_little_endian" ]; then
            set -- "$@" $((address_word & 255)) $((address_word >> 8 & 255)) $((address_word >> 16 & 255)) $((address_word >> 24 & 255))
        else
            set -- "$@" $((address_word >> 24 & 255)) $((address_word >> 16 & 255)) $((address_word >> 8 & 255)) $((address_word & 255))
        fi
    done
    case $#:$* in
    4:*) socket_address=$1.$2.$3.$4 ;;
    '16:0 0 0 0 0 0 0 0 0 0 255 255 '*) socket_address=${13}.${14}.${15}.${16} ;;
    '16:0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 0') socket_address='[::]' ;;
    '16:0 0 0 0 0 0 0 0 0 0 0 0 0 0 0 1') socket_address='[::1]' ;;
    *) socket_address=$(printf '[%02x%02x:%02x%02x:%02x%02x:%02x%02x:%02x%02x:%02x%02x:%02x%02x:%02x%02x]' "$@") ;;
    esac
}

# Prints " INODE=PID" for the sockets in the lines $1.  init counts last: it also holds those that it has opened for a unit.
owners_of_sockets() {
    local owner_inodes owner_pattern owner_line owner_pid owner_inode owners_found owners_by_init
    # shellcheck disable=SC2086  # plain words
    set -- $1
    owner_inodes=' ' owner_pattern='^/proc/'
    while [ $# -ge 3 ]; do
        owner_inodes="$owner_inodes$1 " owner_pattern="$owner_pattern\\|socket:.$1.\$"
        shift 3
    done
    # shellcheck disable=SC2012  # it shows all targets at once, and does not touch them
    ls -l -n -q /proc/[0-9]*/fd | descriptors_of "$owner_inodes" "$owner_pattern" | {
        owners_found='' owners_by_init='' owner_pid=''
        while read -r owner_line; do
            case $owner_line in
            /proc/*) owner_pid=${owner_line#/proc/} owner_pid=${owner_pid%%/*}; continue ;;
            *' -> socket:['*) owner_inode=${owner_line##*socket:?} owner_inode=${owner_inode%?} ;;
            *) continue ;;
            esac
            case $owner_inodes in *" $owner_inode "*) ;; *) continue ;; esac
            case $owner_pid:$owners_found in
            *" $owner_inode="*) ;;
            1:*) owners_by_init="$owners_by_init $owner_inode=1" ;;
            *) owners_found="$owners_found $owner_inode=$owner_pid" ;;
            esac
        done
        echo "$owners_found$owners_by_init"
    }
}

# Filters the output of ls down to the sockets with the inodes $1, below their processes.  $2 is a regex for both kinds of lines.
descriptors_of() {
    have awk || { matching "$2"; return; }
    awk -v inodes="$1" 'BEGIN { for (n = split(inodes, ids, " "); n; n--) wanted["socket:[" ids[n] "]"] }
        /^\/proc\// { process = $0 } $NF in wanted { print process; print }'
}

# Sets lineage: the process $1 and its nearest ancestors, without init and the cluster's daemons.
find_lineage() {
    local lineage_stat
    lineage=''
    for _ in 1 2 3 4; do
        [ "$1" -gt 1 ] && read -r lineage_stat <"/proc/$1/stat" || return 0
        case $lineage_stat in *'(pacemaker'* | *'(lrmd)'* | *'(corosync)'*) return 0 ;; esac
        lineage="$lineage $1" lineage_stat=${lineage_stat##*) ? }
        set -- "${lineage_stat%% *}"
    done
}

# Prints " PID=RESOURCE" for those of the owners $1 and their ancestors that have inherited an agent's environment.
resources_in_environments() {
    local lineage marked_owner marked_pid marked_files marked_line
    marked_files=''
    for marked_owner in $1; do
        find_lineage "${marked_owner#*=}"
        for marked_pid in $lineage; do
            case $marked_files in *"/$marked_pid/"*) ;; *) marked_files="$marked_files /proc/$marked_pid/environ" ;; esac
        done
    done
    [ -n "$marked_files" ] || return 0
    # shellcheck disable=SC2086  # a list of paths in /proc
    head -v -c 200000 $marked_files | tr '\0' '\n' | matching '^==> /proc/\|^OCF_RESOURCE_INSTANCE=' | while read -r marked_line; do
        case $marked_line in
        '==> /proc/'*) marked_pid=${marked_line#*/proc/} marked_pid=${marked_pid%%/*} ;;
        OCF_RESOURCE_INSTANCE=*[!A-Za-z0-9._:-]*) ;;
        OCF_RESOURCE_INSTANCE=?*) printf ' %s=%s' "$marked_pid" "${marked_line#*=}" ;;
        esac
    done
}

# Adds what is known of the process $1 to the line of its socket.  Sets listener_text.
describe_listener() {
    local lineage process_name described_line described_unit described_pid described_resource
    name_process "/proc/$1" || process_name=''
    process_name=${process_name%%[!A-Za-z0-9._+-]*}
    listener_text="$listener_text pid=$1${process_name:+ program=$process_name}"
    described_unit=''
    [ ! -r "/proc/$1/cgroup" ] || while read -r described_line; do
        case $described_line in 0::*.service* | *name=systemd:*.service*) described_unit=${described_line%.service*}.service ;; esac
    done <"/proc/$1/cgroup"
    described_unit=${described_unit##*/}
    case $described_unit in '' | *[!A-Za-z0-9@._:-]*) ;; *) listener_text="$listener_text unit=$described_unit" ;; esac
    find_lineage "$1"
    for described_pid in $lineage; do
        described_resource=${listener_marks#*" $described_pid="}
        [ "$described_resource" != "$listener_marks" ] || continue
        listener_text="$listener_text resource=${described_resource%% *}"
        break
    done
}
