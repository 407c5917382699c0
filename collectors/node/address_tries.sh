#!/bin/sh
# Sends the packets of --try-addresses.  Part of the node program, but only with that option; see node.sh.
#
# Each try prints one line.  A bad result is printed only if a second try confirms it.
#
#   arp ADDRESS INTERFACE   unanswered | answered: MAC | untried: WHY
#   connect ADDRESS PORT    connected | failed: WHY | untried: WHY
#
# Formats: arping(8) of iputils and busybox; "Redirections" in bash(1).

between_tries_s=2
connect_limit_s=3

try_arp() { echo "arp $1 $2 $(confirmed answered arp_result "$1" "$2")"; }
try_port() { echo "connect $1 $2 $(confirmed failed connect_result "$1" "$2")"; }

# Prints the result of the function $2...; if that begins with the word $1, the result of a second call.
confirmed() (
    bad=$1
    shift
    result=$("$@")
    case $result in "$bad:"*) sleep $between_tries_s; "$@" ;; *) echo "$result" ;; esac
)

# The probe has no sender address (-D), so it changes no neighbour's ARP cache.
arp_result() (
    have arping || { echo 'untried: arping is not installed'; exit; }
    output=$(arping -D -c 2 -w 2 -I "$2" "$1" 2>&1)
    case $output in
    *'reply from '*'['*']'*) mac=${output#*reply from *\[} mac=${mac%%\]*} ;;
    *'Received 0 re'*) echo unanswered; exit ;;
    *'not permitted'* | *'ermission denied'*) echo 'untried: arping needs root'; exit ;;
    *) echo 'untried: arping gave no result'; exit ;;
    esac
    mac=$(with_two_digits "$mac")
    # Linux answers on each of its interfaces in that network, and arping ends at the first answer.
    case $(cat /sys/class/net/*/address 2>/dev/null) in
    *"$mac"*) echo 'untried: another interface of this node answers' ;;
    *) echo "answered: $mac" ;;
    esac
)

# Prints the MAC address $1 as the kernel does; old versions of busybox leave out leading zeros.
with_two_digits() (
    IFS=: digits=''
    for byte in $1; do digits=$digits${digits:+:}$(printf %02x "0x$byte"); done
    echo "$digits"
)

# shellcheck disable=SC2016  # for bash
connect_result() (
    have bash || { echo 'untried: bash is not installed'; exit; }
    output=$(within $connect_limit_s bash -c ': <"/dev/tcp/$0/$1"' "$1" "$2" 2>&1)
    case $?:$output in
    0:*) echo connected ;;
    124:* | 143:*) echo "failed: no answer within $connect_limit_s s" ;;
    *'connect: '*) echo "failed: ${output##*: }" ;;
    *) echo 'untried: bash cannot open connections' ;;
    esac
)
