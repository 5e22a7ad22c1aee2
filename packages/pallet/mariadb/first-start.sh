# shellcheck shell=bash
# Creates a database in $data. It is built in .creating, renamed to .created when complete, and then moved up, so the
# next start can recover from a kill at any point.

read_settings() {
    local name older
    for name in DATABASE USER {,ROOT_}PASSWORD{,_HASH} ROOT_HOST {RANDOM,ALLOW_EMPTY}_ROOT_PASSWORD INITDB_SKIP_TZINFO; do
        older=MYSQL_${name/EMPTY_ROOT/EMPTY}
        setting "$older"
        setting "MARIADB_$name" "${!older}"
        name=MARIADB_$name
        export "$older=${!name}"
    done
}

# Init scripts for the official image call this too.
docker_process_sql() {
    MYSQL_PWD=$MARIADB_ROOT_PASSWORD mariadb --protocol=socket --user=root --database="$MARIADB_DATABASE" "$@"
}

sql_string() {
    printf "'%s'" "${1//\'/\'\'}"
}

# identified_by PASSWORD [HASH]
identified_by() {
    echo "IDENTIFIED BY ${2:+PASSWORD }$(sql_string "${2:-$1}")"
}

# Prints the SQL that creates the accounts and the user's database.
accounts() {
    local database="\`${MARIADB_DATABASE//\`/\`\`}\`" user root
    user=$(sql_string "$MARIADB_USER") root=root@$(sql_string "${MARIADB_ROOT_HOST:-%}")
    echo "SET sql_log_bin = 0, sql_mode = NO_BACKSLASH_ESCAPES;"
    echo "DELETE FROM mysql.global_priv WHERE host != 'localhost'; DELETE FROM mysql.proxies_priv WHERE host != 'localhost';"
    echo "FLUSH PRIVILEGES;"
    echo "GRANT ALL ON *.* TO $root $(identified_by "$MARIADB_ROOT_PASSWORD" "$MARIADB_ROOT_PASSWORD_HASH") WITH GRANT OPTION;"
    echo "ALTER USER root@localhost $(identified_by "$MARIADB_ROOT_PASSWORD");"
    [ -z "$MARIADB_DATABASE" ] || echo "CREATE DATABASE IF NOT EXISTS $database;"
    [ -n "$MARIADB_USER" ] || return 0
    echo "CREATE USER $user $(identified_by "$MARIADB_PASSWORD" "$MARIADB_PASSWORD_HASH");"
    # In a grant, an underscore would match any character.
    [ -z "$MARIADB_DATABASE" ] || echo "GRANT ALL ON ${database//_/\\_}.* TO $user;"
}

check_passwords() {
    if [ -n "$MARIADB_RANDOM_ROOT_PASSWORD" ]; then
        MARIADB_ROOT_PASSWORD=$(head -c 24 /dev/urandom | base64)
        export MYSQL_ROOT_PASSWORD=$MARIADB_ROOT_PASSWORD
        echo "GENERATED ROOT PASSWORD: $MARIADB_ROOT_PASSWORD"
    fi
    [ -n "$MARIADB_ROOT_PASSWORD$MARIADB_ROOT_PASSWORD_HASH$MARIADB_ALLOW_EMPTY_ROOT_PASSWORD" ] ||
        fail "a new database needs a root password" "Add: -e MARIADB_ROOT_PASSWORD=PASSWORD"
    case ${MARIADB_USER:+user}:$MARIADB_PASSWORD$MARIADB_PASSWORD_HASH in
    user: | :?*) fail "only one of MARIADB_USER and MARIADB_PASSWORD is set" "Set both or neither." ;;
    esac
}

run_init_scripts() {
    local file
    require_readable /docker-entrypoint-initdb.d
    for file in /docker-entrypoint-initdb.d/*; do
        [ -e "$file" ] || [ -L "$file" ] || continue
        require_readable "$file"
        case $file in
        *.sh)
            require_script "$file"
            # shellcheck source=/dev/null
            if [ -x "$file" ]; then "$file"; else . "$file"; fi
            ;;
        *.sql) docker_process_sql <"$file" ;;
        *.sql.gz) zcat "$file" | docker_process_sql ;;
        *.sql.xz) xzcat "$file" | docker_process_sql ;;
        *.sql.zst) zstd -dc "$file" | docker_process_sql ;;
        *) warn "warning: $file is ignored" "Its name must end in .sh, .sql, .sql.gz, .sql.xz or .sql.zst." ;;
        esac
    done
}

# create_database mariadbd OPTION...
create_database() {
    local server
    read_settings
    check_passwords
    mariadb-install-db "${@:2}" --datadir="$data/.creating" --auth-root-authentication-method=normal \
        --skip-name-resolve --skip-test-db --skip-log-bin
    "$@" --datadir="$data/.creating" --skip-networking &
    server=$!
    trap 'kill $(jobs -p); wait' EXIT
    until mariadb-admin --protocol=socket --user=root ping &>/dev/null; do
        kill -0 "$server" 2>/dev/null || fail "the server did not start"
        sleep 0.1
    done
    [ -n "$MARIADB_INITDB_SKIP_TZINFO" ] ||
        mariadb-tzinfo-to-sql --skip-write-binlog /usr/share/zoneinfo | MARIADB_ROOT_PASSWORD='' docker_process_sql -D mysql
    accounts | MARIADB_ROOT_PASSWORD='' docker_process_sql --binary-mode -D mysql
    run_init_scripts
    # The init scripts could not have logged in with a hash.
    [ -z "$MARIADB_ROOT_PASSWORD_HASH" ] ||
        docker_process_sql <<<"SET sql_log_bin = 0; ALTER USER root@localhost $(identified_by '' "$MARIADB_ROOT_PASSWORD_HASH")"
    trap - EXIT
    kill "$server"
    wait "$server"
    sync -f "$data"
    mv "$data/.creating" "$data/.created"
}

# run_first_start_if_needed mariadbd OPTION...
run_first_start_if_needed() {
    exec 9<"$data"
    flock -n 9 || fail "another container is creating a database in $data" "Stop it, or use another volume."
    trap 'exit 143' INT TERM
    rm -rf "$data/.creating"
    if [ ! -e "$data/mysql/db.frm" ] && [ ! -d "$data/.created" ]; then
        [ -z "$(find "$data/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -name '.*')" ] ||
            fail "$data contains files but no database" "Mount an empty directory, or the one that contains ibdata1."
        create_database "$@"
    fi
    if [ -d "$data/.created" ]; then
        find "$data/.created" -mindepth 1 -maxdepth 1 -exec mv -n {} "$data" \;
        rmdir "$data/.created"
    fi
    exec 9<&-
}
