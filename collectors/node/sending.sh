#!/bin/sh
# Writes the stream.  Part of the node program; see node.sh.
#
# The stream: one line "ha-report-stream 1 COMPRESSOR TIME NODE UID", then tar, compressed in frames that are sent as
# soon as they are complete.  A frame that is not compressed begins with "=" and its length in 15 digits.  The members:
#
#   out/NAME, err/NAME   an item's output and standard error.  err/left-out has a line "PATH<tab>WHY" for each file that
#                        safe_reading.sh did not read
#   old/NAME, rev/NAME   a piece of a long log, the newest first.  Each old/NAME ends where the one before began, and each
#                        rev/NAME continues with entries in reverse order
#   part/NAME            "SOURCE BEGIN:END": where the pieces of a log that follow belong, in bytes or, for the journal, seconds
#   size/PHASE           lines "COUNT out/NAME": the bytes that were sent of a file, or the files of a directory
#   status/PHASE         lines "NAME EXIT_STATUS BEGIN END", in seconds since the node was booted; they complete the items
#   marked/MEMBER        a member that is read while it is sent.  end_mark follows its data, and is last only if all were read
#   clock/BEGIN:END      the seconds that were added to the ends of each period; a further session adds the same
#   end/stream           the last one: the program has reached its end
#
# On standard error, lines "ha-report-waits: WHAT" say that the node is making progress.
#
# Formats: "ustar Interchange Format" of POSIX.1-2017 pax.

: "${work=}" "${clock_shift=}"

end_mark='<ha-report-end>'
# shellcheck disable=SC2034  # for those who name files
longest_name=95  # with "out/", what fits into a ustar header

# Makes the directory $box, which holds files until they are sent.  Sets box.
make_box() {
    box=$work/$1
    mkdir "$box" "$box/out" "$box/err" "$box/status" "$box/size" "$box/part"
}

# Sends the files $@ of the box as one frame.  The file of old/NAME and rev/NAME, which follow part/NAME, is out/NAME.
send_from_box() {
    case ${2-} in old/* | rev/*) [ -h "$box/${2%%/*}" ] || ln -s out "$box/${2%%/*}" ;; esac
    if [ "$compressor" = none ]; then tar -cf - -C "$box" "$@"; else tar -cf - -C "$box" "$@" | compress; fi
}

# Prints $4 bytes from byte $3 on of the file that `reach` resolved, as the member out/$1 or $5/$1 with the time $2.
# Nothing is copied for it.
send() {
    set -- "$1" "$2" "$3" "$4" "${5:-out}" $(($4 + ${#end_mark}))
    tar_header marked "$5/$1" "$6" "$2" || return
    {
        bytes_of "$3" "$4"
        printf %s "$end_mark"
        cat /dev/zero  # pads the last block, and a file that has just been truncated
    } </dev/null 2>/dev/null | head -c $((($6 + 511) / 512 * 512))
}

# Sends the compressed file that `reach` resolved as out/$1, with the time $2 and $3 bytes, in a frame that is not compressed.
send_as_it_is() {
    [ "$compressor" = none ] || printf '=%015d' $((512 + ($3 + ${#end_mark} + 511) / 512 * 512))
    send "$1" "$2" 0 "$3"
}

# Sends the list of what was left out, and the end.  They share a frame, so that the list cannot get lost by itself.
send_end() {
    { left_out_list && tar_header clock "$clock_shift" 0 0 && tar_header end stream 0 0; } | compress
}

left_out_list() {
    [ -s "$work/left-out" ] || return 0
    make_box notes && sort -u "$work/left-out" >"$box/err/left-out" && tar -cf - -C "$box" err
}

# Prints the header of the member $1/$2, a plain name, with $3 bytes and the time $4.  tar cannot make it: the length
# of its headers depends on the vendor's default format, and no option that selects one is known to all tars.
# shellcheck disable=SC2086,SC2089,SC2090  # printf takes a character after a quote for its code
tar_header() {
    local header_numbers header_rest header_bytes header_sum
    header_numbers=$(printf '0000600 0000000 0000000 %011o %011o ' "$3" "$4") || return
    # The checksum adds up all bytes, with blanks in its own place.
    header_rest="$2$header_numbers        0ustar00$1" header_bytes=''
    while [ -n "$header_rest" ]; do
        case $header_rest in ' '*) header_bytes="$header_bytes 32" ;; *) header_bytes="$header_bytes '${header_rest%"${header_rest#?}"}" ;; esac
        header_rest=${header_rest#?}
    done
    header_sum=$(printf '%d + ' $header_bytes) || return
    with_nuls "$2" 100
    printf '%s%07o 0' "$header_numbers" $((${header_sum}0))
    with_nuls '' 100
    with_nuls ustar 6
    with_nuls 00 82
    with_nuls "$1" 167
}

# Prints $1, padded with NULs to $2 bytes.
with_nuls() {
    local nuls_format nuls_left
    nuls_format=%s nuls_left=$(($2 - ${#1}))
    while [ $nuls_left -ge 10 ]; do nuls_format=$nuls_format'\0\0\0\0\0\0\0\0\0\0' nuls_left=$((nuls_left - 10)); done
    while [ $((nuls_left -= 1)) -ge 0 ]; do nuls_format="$nuls_format\\000"; done
    # shellcheck disable=SC2059  # made above
    printf "$nuls_format" "$1"
}

# Sets compressor, unless the caller has chosen one.
choose_compressor() {
    for compressor in ${chosen_compressor:-zstd gzip} none; do
        have "$compressor" && return
    done
}

compress() {
    case $compressor in
    zstd) exec zstd -1 -q -c ;; gzip) exec gzip -1 -c ;; *) exec cat ;;
    esac
}
