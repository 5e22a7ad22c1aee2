# shellcheck shell=bash
# With MARIADB_AUTO_UPGRADE, updates the system tables of an older branch, and adds the health check's account.

# is_older_branch VERSION: an unknown version counts as older.
is_older_branch() {
    local major minor
    IFS=. read -r major minor _ <<<"$MARIADB_VERSION"
    [[ $1 =~ ^([0-9]+)\.([0-9]+) ]] || return 0
    ((BASH_REMATCH[1] * 100 + BASH_REMATCH[2] < major * 100 + minor))
}

# back_up_system_tables VERSION: a backup from before an interrupted upgrade is kept.
back_up_system_tables() {
    local backup=$DATADIR/system_mysql_backup_${1:-unknown_version}.sql.zst
    [[ ${MARIADB_DISABLE_UPGRADE_BACKUP-} != 1 && ! -e $backup ]] || return 0
    install -m 600 /dev/null "$backup.new"
    as_root mariadb-dump --databases mysql --replace --skip-lock-tables | zstd >"$backup.new"
    sync "$backup.new"
    mv "$backup.new" "$backup"
}

# upgrade_if_needed mariadbd OPTION...
upgrade_if_needed() {
    local version statements login=$DATADIR/.my-healthcheck.cnf
    version=$(tr -cd '[:alnum:].-' 2>/dev/null <"$DATADIR/mariadb_upgrade_info") || :
    if [ "${MARIADB_AUTO_UPGRADE:-0}" = 0 ]; then
        ! is_older_branch "$version" ||
            warn "warning: the system tables may be those of an older MariaDB" "To upgrade them, add: -e MARIADB_AUTO_UPGRADE=1"
        return
    fi
    if is_older_branch "$version"; then
        without_passwords upgrade_system_tables "$@"
    else
        echo "${0##*/}: MariaDB upgrade not required"
    fi
    if [ ! -e "$login" ]; then
        touch "$DATADIR/.keep-binary-logs"
        statements="$(unlogged_session) FLUSH PRIVILEGES; $(health_account "$login.new")"
        without_passwords setup_sql "$@" <<<"$statements"
        mv "$login.new" "$login"
    fi
}

upgrade_system_tables() {
    back_up_system_tables "$version"
    echo "${0##*/}: Starting mariadb-upgrade"
    as_root mariadb-upgrade --upgrade-system-tables
}

# without_passwords FUNCTION mariadbd OPTION...: other containers may share the usual socket, so this one is private.
without_passwords() {
    local SOCKET
    SOCKET=$(mktemp -d)/socket
    docker_temp_server_start "${@:2}" --skip-grant-tables --loose-innodb-buffer-pool-dump-at-shutdown=0 </dev/null
    "$1"
    docker_temp_server_stop
    rm -r "${SOCKET%/*}"
}
