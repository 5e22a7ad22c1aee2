# shellcheck shell=bash
# The first start is all or nothing. A marker directory is the first thing written to $PGDATA and the last thing
# removed, and a start that finds it begins again. Base backups skip names that begin with pgsql_tmp.
unfinished=pgsql_tmp.first-start
init_directory=/docker-entrypoint-initdb.d

system_identifier() {
    od -An -tx8 -N8 "$1/global/pg_control" 2>/dev/null || :
}

# Only a database that this script created, and that never had a port, is deleted.
discard_unfinished() {
    local link identifier
    identifier=$(system_identifier "$PGDATA")
    if grep -sqv '"listen_addresses="' "$PGDATA/postmaster.opts" ||
        { [ -n "$identifier" ] && [ "$identifier" != "$(cat "$PGDATA/$unfinished/identifier")" ]; }; then
        fail "the first start in $PGDATA did not finish, but the database has been used or replaced since" \
            "To keep it as it is: rm -r $PGDATA/$unfinished" "To start again, use an empty volume."
    fi
    warn "the first start in $PGDATA did not finish; starting it again"
    for link in "$PGDATA"/pg_wal "$PGDATA/$unfinished"/new/pg_wal; do
        [ ! -L "$link" ] || [ ! -d "$link" ] || find "$link/" -mindepth 1 -delete
    done
    rm -rf "$PGDATA"/pg_tblspc/*/PG_"$PG_MAJOR"_* "${PGDATA:?}/$unfinished/new"
    find "$PGDATA/" -mindepth 1 -maxdepth 1 ! -name "$unfinished" -exec rm -rf {} +
}

abort_first_start() {
    pg_ctl --silent --mode=immediate stop 2>/dev/null || :
    fail "the first start did not finish" "Fix the cause above and start again; the database will be created afresh." \
        "An init script that calls exit must be executable: chmod +x FILE"
}

# initdb wants an empty directory, so it runs inside the marker.
create_cluster() {
    local new=$PGDATA/$unfinished/new
    mkdir -p "$PGDATA/$unfinished"
    sync "$PGDATA"
    docker_init_database_dir --no-sync --pgdata="$new"
    system_identifier "$new" >"$PGDATA/$unfinished/identifier"
    sync "$PGDATA/$unfinished/identifier"
    chmod "$(stat -c %a "$new")" "$PGDATA"
    mv "$new"/* "$PGDATA"
}

# first_start postgres OPTION...
first_start() {
    read_settings
    docker_verify_minimum_env
    check_data_volume fail
    [ ! -e "$init_directory" ] || require_readable "$init_directory"
    [ ! -f "$init_directory" ] || fail "$init_directory is a file" "Mount it as $init_directory/init.sql instead."
    check_init_files "$init_directory"/*
    [ -z "${POSTGRES_INITDB_WALDIR-}" ] || require_writable "$POSTGRES_INITDB_WALDIR"
    if [ -d "$PGDATA/$unfinished" ]; then
        discard_unfinished
    elif [ -n "$(ls -A "$PGDATA")" ]; then
        fail "$PGDATA is not empty, but has no database" "Empty it, or add: -e PGDATA=$PGDATA/pgdata"
    fi

    trap abort_first_start EXIT
    trap exit INT TERM
    local -x PGPASSWORD=${PGPASSWORD:-$POSTGRES_PASSWORD}
    create_cluster
    pg_setup_hba_conf
    docker_temp_server_start "$@"
    docker_setup_db
    docker_process_init_files "$init_directory"/*
    docker_temp_server_stop
    initdb --sync-only
    rm -rf "${PGDATA:?}/$unfinished"
    sync "$PGDATA"
    trap - EXIT INT TERM
    echo 'PostgreSQL init process complete; ready for start up.' # test frameworks wait for this line
}

# run_first_start_if_needed postgres OPTION...
run_first_start_if_needed() {
    DATABASE_ALREADY_EXISTS=
    if [ -s "$PGDATA/PG_VERSION" ] && [ ! -d "$PGDATA/$unfinished" ]; then
        DATABASE_ALREADY_EXISTS=true
        check_data_volume warn
        echo "${0##*/}: $PGDATA has a database, so POSTGRES_* and $init_directory are skipped"
        return
    fi
    exec 9<"$PGDATA"
    # flock is silent if the lock is taken, and complains if the file system has no locks.
    if [ "$(flock -n 9 2>&1 || echo taken)" = taken ]; then
        fail "another container is creating the database in $PGDATA" "Give each server a separate volume."
    fi
    first_start "$@" 9<&-
    exec 9<&-
}
