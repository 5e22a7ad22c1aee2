# shellcheck shell=bash
# Finds the data directory, and gives it the owner and mode that the server demands.

# sudo and su may have cleared the image's environment.
PG_MAJOR=${PG_MAJOR:-$(pg_config --version | grep -o ' [0-9]*' | tr -d ' ')}
default_data=/var/lib/postgresql/data
[ "$PG_MAJOR" -lt 18 ] || default_data=/var/lib/postgresql/$PG_MAJOR/docker

# fail_with_migration LINE...
fail_with_migration() {
    fail "$@" "Start the old image on this volume and this image on an empty one, then dump and restore:" \
        "docker exec OLD pg_dumpall -U postgres | grep -vx 'CREATE ROLE postgres;' |" \
        "    docker exec -i NEW psql -U postgres -v ON_ERROR_STOP=1"
}

# check_version DIRECTORY
check_version() {
    if [ -r "$1/PG_VERSION" ] && [ "$(cat "$1/PG_VERSION")" != "$PG_MAJOR" ]; then
        fail_with_migration "the data in $1 is from PostgreSQL $(cat "$1/PG_VERSION"), and this is $PG_MAJOR"
    fi
}

# leave_root COMMAND...: as root, gives the directories to the user postgres and continues as that user with COMMAND.
leave_root() {
    if [ "$EUID" = 0 ]; then
        read_settings # secrets may be readable only by root
        docker_create_db_directories
        exec su-exec postgres "$@"
    fi
}

# The server insists on owning its directory, and initdb on an empty one. Otherwise the subdirectory pgdata is used.
locate_data() {
    PGDATA=${PGDATA:-$default_data}
    export PGDATA=${PGDATA%/}
    [ -d "$PGDATA" ] && [ ! -d "$PGDATA/global" ] && [ ! -d "$PGDATA/$unfinished" ] || return 0
    if [ -d "$PGDATA/pgdata" ] || [ -d "$PGDATA/lost+found" ] || { [ "$EUID" != 0 ] && [ ! -O "$PGDATA" ]; }; then
        PGDATA=$PGDATA/pgdata
    fi
}

# A backup that was restored into another user's directory moves to pgdata. PG_VERSION goes last, so that an
# interrupted move resumes. A link to it stays, because scripts look for it before they restore again.
move_restored_data() {
    local path
    [ ! -O "$PGDATA" ] && [ -O "$PGDATA/PG_VERSION" ] && [ ! -L "$PGDATA/PG_VERSION" ] || return 0
    require_writable "$PGDATA/pgdata"
    warn "moving the database to $PGDATA/pgdata, because user $EUID does not own $PGDATA"
    for path in "$PGDATA"/*; do
        case ${path##*/} in
        pgdata | lost+found | PG_VERSION) ;;
        *) mv "$path" "$PGDATA/pgdata/" ;;
        esac
    done
    cp "$PGDATA/PG_VERSION" "$PGDATA/pgdata/"
    sync -f "$PGDATA"
    ln -sf pgdata/PG_VERSION "$PGDATA/PG_VERSION"
}

docker_create_db_directories() {
    local directory top=${PGDATA:=$default_data}
    if [ "$EUID" = 0 ]; then
        for directory in "$PGDATA" ${POSTGRES_INITDB_WALDIR:+"$POSTGRES_INITDB_WALDIR"} /run/postgresql; do
            # Whatever fails here is reported once the user postgres tries to write.
            { mkdir -p "$directory" && find "$directory/" ! -user postgres -exec chown -h postgres {} +; } || :
        done
        return
    fi
    if [ -d "$PGDATA/global" ] && [ -d "$PGDATA/pgdata/global" ] && [ ! -O "$PGDATA" ]; then
        fail "there are two databases: $PGDATA and $PGDATA/pgdata" "Move the one that you do not want out of the volume."
    fi
    move_restored_data
    locate_data
    [ -s "$PGDATA/PG_VERSION" ] || refuse_misplaced_database "${top%/}"
    if [ ! -d "$PGDATA" ] || [ ! -w "$PGDATA" ]; then
        require_writable "$PGDATA"
    fi
    if [ ! -O "$PGDATA" ] || { [ -e "$PGDATA/global" ] && [ ! -w "$PGDATA/global" ]; }; then
        fail "the database in $PGDATA does not belong to user $EUID" \
            "On the host, run: chown -R $EUID:$(id -g) DIRECTORY" "Or give the directory's owner to --user."
    fi
    if [ ! "$top" -ef "$PGDATA" ]; then
        find "$top/" -maxdepth 1 -name '*.signal' -exec mv {} "$PGDATA/" ';'
    fi
    # Kubernetes makes a volume group-writable each time it is mounted.
    case $(stat -L -c %a "$PGDATA") in *700 | *750) ;; *) chmod 700 "$PGDATA" ;; esac
}

# refuse_misplaced_database DIRECTORY: a new, empty database must not hide one that is a level or two away.
refuse_misplaced_database() {
    local path nearby=("${1%/*}" "$1"/* "$1"/*/* "$1"/*/*/pgdata)
    [ "$1" != "$default_data" ] || nearby+=(/var/lib/postgresql{,/*,/*/*})
    for path in "${nearby[@]}"; do
        [[ -d $path && $path/ != */$unfinished/* && ! -e $path/$unfinished ]] || continue
        if [ -e "$path/PG_VERSION" ] && [ -d "$path/global" ]; then
            check_version "$path"
            fail "there is no database in $1, but there is one in $path" \
                "To use it, add: -e PGDATA=$path" "Or mount the volume so that its file PG_VERSION is in $1."
        fi
        if [[ $path == "$1"/* && ! -x $path && $path != "$PGDATA" && $path != */lost+found ]]; then
            fail "$path may hold a database, but user $EUID cannot read it" \
                "On the host, run: chown -R $EUID:$(id -g) DIRECTORY"
        fi
    done
}

# check_data_volume warn|fail
check_data_volume() {
    check_volume "$1" "$PGDATA" /var/lib/{postgresql,postgres,pgsql}{,/data,/pgdata} "$default_data/data" \
        /var/lib/postgresql/[0-9]*{,/data,/docker,/main} /bitnami/postgresql
}
