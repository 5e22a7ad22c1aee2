# shellcheck shell=bash
# The server names its binary and relay logs after its pid file: ours is mariadb.pid, and the official image's is
# mysqld.pid. Under a new name it would number transactions from 1 again, and replicas would skip rows.

# configured_options mariadbd OPTION...: the options of the configuration files and the command, one on each line.
configured_options() {
    local option files=()
    for option; do
        [[ $option != --defaults-* && $option != --no-defaults ]] || files+=("$option")
    done
    { my_print_defaults "${files[@]}" --mariadbd && printf '%s\n' "${@:2}"; } | tr _ - | sed 's/^--loose-/--/'
}

# last_begun NAME OPTIONS: when the newest log that is named after NAME.pid was begun, or 0.
# The time is in the log's first event; a copy of the volume may have changed the file's own.
last_begun() {
    local file logs=()
    grep -q '^--log-bin=.' <<<"$2" || logs+=("$DATADIR/$1"-bin.[0-9]*[0-9])
    grep -qE '^--relay-log(=.|$)' <<<"$2" || logs+=("$DATADIR/$1"-relay-bin*.[0-9]*[0-9])
    {
        echo 0
        for file in "${logs[@]}"; do
            od -An -tu4 -j4 -N4 "$file" 2>/dev/null || :
        done
    } | sort -n | tail -n 1
}

# choose_log_options mariadbd OPTION...: sets log_options, to what the volume needs and the user has left open.
choose_log_options() {
    local options ours official
    log_options=()
    options=$(configured_options "$@")
    # A replacement for our my.cnf would have replaced the official image's defaults too.
    grep -qx -e --pid-file=/tmp/mariadb.pid <<<"$options" || return 0

    # Both images create the health check's login. A volume without it is from a time when logs were kept for ever.
    if [[ -e $DATADIR/.my-healthcheck.cnf && ! -e $DATADIR/.keep-binary-logs && $options != *expire-logs* ]]; then
        log_options+=(--expire-logs-days=10)
    fi

    [ "$(grep -cE '^--(log-basename|pid-file)' <<<"$options")" = 1 ] || return 0
    ours=$(last_begun mariadb "$options") official=$(last_begun mysqld "$options")
    rm -f /tmp/mariadb.pid
    if ((official > ours)); then
        log_options+=(--pid-file=/tmp/mysqld.pid)
        ln -s mysqld.pid /tmp/mariadb.pid
    fi
    if ((official > 0 && ours > 0)); then
        warn "warning: $DATADIR has logs named both mariadb-* and mysqld-*; the newer ones are continued" \
            "A replica may have skipped rows when the name changed. Create it again from a backup, then remove the older logs."
    fi
}
