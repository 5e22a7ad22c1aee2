# shellcheck shell=bash
# Creates a database in $DATADIR. It is built in .creating, renamed to .created when complete, and then moved up, so the
# next start can recover from a kill at any point.
init_directory=/docker-entrypoint-initdb.d

# install_system_tables OPTION...
install_system_tables() {
    local option options=()
    # mariadb-install-db would split these into words.
    for option; do
        [[ $option == *[[:space:]]* ]] || options+=("$option")
    done
    mariadb-install-db "${options[@]}" "${setup_options[@]}" --datadir="$DATADIR" --auth-root-authentication-method=normal \
        --enforce-storage-engine= --old-mode=UTF8_IS_UTF8MB3 --rpm --skip-log-bin --skip-name-resolve --skip-test-db
}

# create_database mariadbd OPTION...
create_database() {
    read_settings
    check_settings
    install_system_tables "${@:2}"
    docker_temp_server_start "$@"
    [ -n "$MARIADB_INITDB_SKIP_TZINFO" ] || mariadb-tzinfo-to-sql --skip-write-binlog /usr/share/zoneinfo | setup_sql
    accounts | setup_sql
    docker_process_init_files "$init_directory"/*
    # The init scripts could not have logged in with a hash.
    [ -z "$MARIADB_ROOT_PASSWORD_HASH" ] ||
        docker_process_sql <<<"$(unlogged_session) ALTER USER root@localhost $(identified_by '' "$MARIADB_ROOT_PASSWORD_HASH")"
    docker_temp_server_stop
}

# is_backup ARCHIVE: other archives may be data for an init script.
is_backup() {
    local names
    require_readable "$1"
    names=$(decompress "$1" | tar t) || fail "$1 is damaged" "Copy it again, or remove it."
    grep -qE '(mariadb_backup|xtrabackup)_checkpoints$' <<<"$names"
}

# restore_backup ARCHIVE
restore_backup() {
    echo "${0##*/}: restoring $1; the variables and other init files are skipped"
    mkdir "$DATADIR"
    decompress "$1" | tar x -C "$DATADIR"
    grep -qsE 'backup_type = (log-applied|full-prepared)' "$DATADIR"/*backup_checkpoints ||
        fail "$1 does not have a prepared backup at its top" \
            "Run: mariadb-backup --prepare --target-dir=DIRECTORY && tar czf backup.tar.gz -C DIRECTORY ."
    # This names the page size and other settings that the data depends on. The server reads it from its home.
    [ ! -e "$DATADIR/backup-my.cnf" ] || mv "$DATADIR/backup-my.cnf" "$DATADIR/.my.cnf"
}

# first_start mariadbd OPTION...
first_start() {
    local archive backups=() DATADIR=$DATADIR/.creating
    require_readable "$init_directory"
    for archive in "$init_directory"/*.tar.{gz,xz,zst}; do
        if [ -f "$archive" ] && is_backup "$archive"; then backups+=("$archive"); fi
    done
    case ${#backups[@]} in
    0) create_database "$@" ;;
    1) restore_backup "${backups[0]}" ;;
    *) fail "there are several backups: ${backups[*]}" "Mount only the one to restore." ;;
    esac
}

# run_first_start_if_needed mariadbd OPTION...
run_first_start_if_needed() {
    exec 9<"$DATADIR"
    flock -n 9 || fail "another container is creating a database in $DATADIR" "Stop it, or use another volume."
    rm -rf "$DATADIR/.creating"
    if [ ! -e "$DATADIR/mysql/db.frm" ] && [ ! -d "$DATADIR/.created" ]; then
        [ -z "$(find "$DATADIR/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '.*')" ] ||
            fail "$DATADIR contains files but no database" "Mount an empty directory, or the one that contains ibdata1."
        rm -f "$DATADIR"/.{keep-binary-logs,my-healthcheck.cnf} # left by `rm -r *`
        first_start "$@"
        sync -f "$DATADIR"
        mv "$DATADIR/.creating" "$DATADIR/.created"
        echo 'MariaDB init process done. Ready for start up.' # test frameworks wait for this line
    elif [ -n "${MARIADB_USER_HOST-}${MARIADB_USER_HOST_FILE-}" ] && [ ! -e "$DATADIR/.my-healthcheck.cnf" ]; then
        warn "warning: MARIADB_USER_HOST did not limit the account when this database was created" \
            "Unless you have done so, run: RENAME USER name@'%' TO name@'HOST'"
    fi
    if [ -d "$DATADIR/.created" ]; then
        [ ! -e "$DATADIR/.my.cnf" ] || rm -f "$DATADIR/.created/.my.cnf"
        find "$DATADIR/.created" -mindepth 1 -maxdepth 1 -exec mv -n {} "$DATADIR" \;
        rmdir "$DATADIR/.created"
    fi
    exec 9<&-
}
