#!/bin/sh
# Installs and removes automatic collection on a node.  installation.py calls `install_watch` or `remove_watch`, after
# setting program (the path of ha-report), keep (the number of bundles), options (further ones for `gather`, quoted) and
# alert (the text of alert.sh).  For `install_recorder` it sets program and unit_text, and for `remove_watch` delete_saved
# (yes, or nothing).

: "${program=}" "${keep=}" "${options=}" "${alert=}" "${unit_text=}" "${delete_saved=}"

PATH=$PATH:/usr/sbin:/sbin
home=/var/lib/ha-report
sudoers=/etc/sudoers.d/ha-report
unit=ha-report-recorder.service
unit_file=/etc/systemd/system/$unit

fail() {
    echo "$1" >&2
    exit 69  # REFUSED of installation.py
}

# Sets program to this node's ha-report.  pipx and uv install it in root's home, $1, which the PATH of ssh and sudo lacks.
find_program() {
    [ -x "$program" ] || program=$(command -v ha-report) || program=$1/.local/bin/ha-report
    [ -x "$program" ] || fail "ha-report is not installed, or not on root's PATH"
}

install_watch() {
    umask 022
    [ "$(id -u)" = 0 ] || fail 'only root may install it'
    find_program ~root
    "$program" watch --help </dev/null >/dev/null 2>&1 || fail "$program has no watch: it is too old"
    if [ "$options" ]; then
        refusal=$(eval "\"\$program\" watch gather $options" </dev/null 2>&1) || fail "${refusal#Error: }"
    fi
    command -v sudo >/dev/null || fail 'sudo is not installed, by which Pacemaker starts the collection'
    mkdir -p "$home/bundles" || exit
    chmod 700 "$home/bundles"
    printf '%s\n' "$alert" >"$home/alert" || exit
    # The caller controls only one line of standard input; sudo resets the environment.
    printf '#!/bin/sh\nexec "%s" watch gather --keep %s\n' "$program" "$keep${options:+ $options}" >"$home/gather" || exit
    chmod 755 "$home" "$home/alert" "$home/gather"
    allow_collection
}

# Allows hacluster to start the collection, and tests that.  The alert agent has no terminal, but sudo-rs does not know
# requiretty, so !requiretty is added only if the first test fails.
allow_collection() {
    umask 227
    rule="hacluster ALL=(root) NOPASSWD: $home/gather \"\""
    allow "$rule" && refusal=$(try_collection) && return
    allow "Defaults!$home/gather !requiretty" "$rule" 2>/dev/null && refusal=$(try_collection) && return
    rm -f "$sudoers" "$sudoers.new"
    fail "sudo does not let hacluster start the collection: $(printf %s "${refusal-}" | tr '\n' ' ')"
}

# Installs the lines $@ as our sudoers file, unless visudo rejects them.  sudo ignores file names with a dot.
allow() {
    printf '%s\n' "$@" >"$sudoers.new" &&
        { ! command -v visudo >/dev/null || visudo -c -f "$sudoers.new" >/dev/null; } &&
        mv -f "$sudoers.new" "$sudoers"
}

try_collection() {
    (cd / && setsid su -s /bin/sh -c "$home/alert try" hacluster) </dev/null 2>&1
}

# Prints the unit's limit on processor time.  With any such limit, systemd gives every service a cpu cgroup of its own.  If
# the kernel budgets real time by group, as that of RHEL 8 does, corosync, sbd or multipathd can then be refused their priority.
# The arguments are the root of the cgroups, and the places of the kernel's configuration.
processor_quota() {
    [ ! -e "$1/cpu/cpu.rt_runtime_us" ] || return 0
    shift
    gzip -cdf "$@" 2>/dev/null | grep -q '^CONFIG_RT_GROUP_SCHED=y' || echo CPUQuota=20%
}

# Prints the unit's ExecStart for the program $1.  SELinux does not let systemd execute a file in a home directory, where
# pipx installs, but a service that begins with a program of the system is unconfined.  env would take a path with "=" for
# a variable.
start_setting() {
    case $1 in *=*) starter='' ;; *) starter='/usr/bin/env ' ;; esac
    printf 'ExecStart=%s"%s" watch record\n' "$starter" "$(printf %s "$1" | sed 's/%/%%/g')"
}

install_recorder() {
    umask 022
    find_program ~root
    "$program" watch record --help </dev/null >/dev/null 2>&1 || fail "$program has no recorder: it is too old"
    [ -d /run/systemd/system ] || fail "there is no systemd; have your init system run this as root: $program watch record"
    printf '%s\n%s\n' "$unit_text" "$(start_setting "$program")" >"$unit_file" || exit
    processor_quota /sys/fs/cgroup /proc/config.gz "/boot/config-$(uname -r)" >>"$unit_file"
    # The name of MemoryMax before systemd 231; later versions warn of it.
    [ "$(systemctl --version | sed -n '1s/^systemd \([0-9]*\).*/\1/p')" -ge 231 ] || echo MemoryLimit=64M >>"$unit_file"
    refusal=$({ systemctl -q enable $unit && systemctl restart $unit; } </dev/null 2>&1) || fail "$refusal"
    for _ in $(seq 40); do
        sleep 1
        systemctl -q is-active $unit || break
        tail -q -n 1 "$home"/records/*.txt 2>/dev/null | tail -n 1 | grep -q -v 'Z stop ' && return
    done
    fail "it writes no records; check the free space in $home, and run: systemctl status $unit"
}

remove_recorder() {
    if [ -e "$unit_file" ]; then
        systemctl stop $unit
        systemctl -q disable $unit
        rm -f "$unit_file"
        systemctl daemon-reload
    fi </dev/null
    stop_other_recorder
}

# Stops a recorder that another init system has started.  The command is that of recorder_service.py.
stop_other_recorder() {
    grep -l collectors.recorder.service /proc/[0-9]*/cmdline | while read -r command; do
        command=${command%/cmdline}
        case $(tr '\0' ' ' <"$command/cmdline") in *' collectors.recorder.service '*" $home/records ") kill "${command#/proc/}" ;; esac
    done
} 2>/dev/null

# Ends with KEPT of installation.py if bundles or records stay.
remove_watch() {
    [ "$(id -u)" = 0 ] || fail 'only root may remove it'
    rm -f "$sudoers"
    remove_recorder
    if read -r collection <"$home/gathering"; then
        # The number may be another process's by now.
        case $(tr '\0' ' ' <"/proc/$collection/cmdline") in *' watch gather '*) kill "$collection"; sleep 2 ;; esac
    fi 2>/dev/null
    [ -z "$delete_saved" ] || { rm -rf "$home"; return; }
    rm -f "$home/alert" "$home/gather" "$home/gathering" "$home/incidents.json" || return
    rmdir "$home/bundles" "$home/records" "$home" 2>/dev/null
    [ ! -e "$home" ] || fail 'saved files stay'
}
