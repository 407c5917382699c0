#!/bin/sh
# Keeps outputs that several items need, so that each is worked out once.  Part of the node program; see node.sh.

: "${memory=}"

# Prints the output of the function $1, which must be the same for all callers.
remembered() {
    if [ -z "$memory" ]; then
        "$1"
    elif claim "$memory.$1"; then
        checked "$1" | tee "$memory.$1" && : >"$memory.$1.whole" && return
        : >"$memory.$1.failed"
        return 1
    elif is_remembered "$1"; then
        [ ! -s "$memory.$1" ] || cat "$memory.$1"
    else
        "$1"
    fi
}

# Succeeds once the first call of the function $1 has finished.  That may hang, so it is waited for only briefly, and once.
is_remembered() {
    local remembered_pause
    for remembered_pause in 0.1 0.2 0.3 0.4 0.5 0.5; do
        [ ! -e "$memory.$1.whole" ] || return 0
        [ ! -e "$memory.$1.failed" ] || return 1
        sleep $remembered_pause 2>/dev/null
    done
    : >"$memory.$1.failed"
    [ -e "$memory.$1.whole" ]
}
