# shellcheck shell=bash
# Reads the image's variables, and turns them into SQL.

read_settings() {
    local name older
    for name in DATABASE {,REPLICATION_}USER {,ROOT_,REPLICATION_}PASSWORD{,_HASH} {ROOT,USER}_HOST \
        {RANDOM,ALLOW_EMPTY}_ROOT_PASSWORD INITDB_SKIP_TZINFO MASTER_{HOST,PORT}; do
        # Other images give the MYSQL_ forms of these another meaning.
        case $name in MASTER_* | REPLICATION_*) setting "MARIADB_$name" && continue ;; esac
        older=MYSQL_${name/EMPTY_ROOT/EMPTY}
        setting "$older"
        setting "MARIADB_$name" "${!older}"
        name=MARIADB_$name
        export "$older=${!name}"
    done
}

# 144 random bits, and the characters that password checks demand.
random_password() {
    echo "$(head -c 18 /dev/urandom | base64)aZ1+bY2-"
}

check_settings() {
    if [ -n "$MARIADB_RANDOM_ROOT_PASSWORD" ]; then
        MARIADB_ROOT_PASSWORD=$(random_password)
        export MYSQL_ROOT_PASSWORD=$MARIADB_ROOT_PASSWORD
        echo "GENERATED ROOT PASSWORD: $MARIADB_ROOT_PASSWORD"
    fi
    [ -n "$MARIADB_ROOT_PASSWORD$MARIADB_ROOT_PASSWORD_HASH$MARIADB_ALLOW_EMPTY_ROOT_PASSWORD" ] ||
        fail "a new database needs a root password" "Add: -e MARIADB_ROOT_PASSWORD=PASSWORD"
    case ${MARIADB_USER:+user}:$MARIADB_PASSWORD$MARIADB_PASSWORD_HASH in
    user: | :?*) fail "only one of MARIADB_USER and MARIADB_PASSWORD is set" "Set both or neither." ;;
    esac
    if [ -n "$MARIADB_MASTER_HOST" ]; then
        [[ -n $MARIADB_REPLICATION_USER && -n $MARIADB_REPLICATION_PASSWORD ]] ||
            fail "a replica needs an account on its primary" "Set MARIADB_REPLICATION_USER and MARIADB_REPLICATION_PASSWORD."
        [[ ${MARIADB_MASTER_PORT-} != *[!0-9]* ]] || fail "MARIADB_MASTER_PORT is not a number" "Set it to the primary's port."
    elif [[ -n $MARIADB_REPLICATION_USER && -z $MARIADB_REPLICATION_PASSWORD$MARIADB_REPLICATION_PASSWORD_HASH ]]; then
        fail "MARIADB_REPLICATION_USER has no password" "Add: -e MARIADB_REPLICATION_PASSWORD=PASSWORD"
    fi
}

# It is valid only after unlogged_session.
sql_string() {
    printf "'%s'" "${1//\'/\'\'}"
}

unlogged_session() {
    echo "SET autocommit = 1; SET sql_log_bin = 0, sql_mode = NO_BACKSLASH_ESCAPES;"
}

# identified_by PASSWORD [HASH]
identified_by() {
    echo "IDENTIFIED BY ${2:+PASSWORD }$(sql_string "${2:-$1}")"
}

# The accounts that belong to this server alone, and must not reach a replica.
system_accounts() {
    local root
    root=root@$(sql_string "${MARIADB_ROOT_HOST:-%}")
    echo "DELETE FROM global_priv WHERE host != 'localhost'; DELETE FROM proxies_priv WHERE host != 'localhost';"
    echo "FLUSH PRIVILEGES;"
    echo "GRANT ALL ON *.* TO $root $(identified_by "$MARIADB_ROOT_PASSWORD" "$MARIADB_ROOT_PASSWORD_HASH") WITH GRANT OPTION;"
    echo "GRANT PROXY ON ''@'%' TO $root WITH GRANT OPTION;"
    echo "ALTER USER root@localhost $(identified_by "$MARIADB_ROOT_PASSWORD");"
    [ -z "${MARIADB_MYSQL_LOCALHOST_USER-}" ] ||
        echo "GRANT ${MARIADB_MYSQL_LOCALHOST_GRANTS:-USAGE} ON *.* TO mysql@localhost IDENTIFIED VIA unix_socket;"
}

# health_account FILE: also writes the login for healthcheck.sh to FILE.
health_account() {
    local host password
    password=$(random_password)$(random_password)
    for host in localhost 127.0.0.1 ::1; do
        echo "GRANT ${MARIADB_HEALTHCHECK_GRANTS:-USAGE} ON *.* TO healthcheck@'$host' $(identified_by "$password");"
    done
    install -m 600 /dev/null "$1"
    printf '%s\n' '[mariadb-client]' "port=$PORT" "socket=$SOCKET" user=healthcheck "password=$password" >"$1"
}

application_account() {
    local database="\`${MARIADB_DATABASE//\`/\`\`}\`" user
    user=$(sql_string "$MARIADB_USER")@$(sql_string "${MARIADB_USER_HOST:-%}")
    [ -z "$MARIADB_DATABASE" ] || echo "CREATE DATABASE IF NOT EXISTS $database;"
    [ -n "$MARIADB_USER" ] || return 0
    create_user "$user" "$MARIADB_PASSWORD" "$MARIADB_PASSWORD_HASH"
    # In a grant, these would be wildcards.
    database=${database//_/\\_}
    [ -z "$MARIADB_DATABASE" ] || echo "GRANT ALL ON ${database//%/\\%}.* TO $user;"
}

# create_user ACCOUNT PASSWORD HASH: a name that is taken is an error here, but not on a replica, which often has
# the same variables as its primary.
create_user() {
    local definition
    definition="$1 $(identified_by "$2" "$3")"
    echo "SET sql_log_bin = 0; CREATE USER $definition; DROP USER $1;"
    echo "SET sql_log_bin = 1; CREATE USER IF NOT EXISTS $definition;"
}

replication() {
    local user
    user=$(sql_string "$MARIADB_REPLICATION_USER")
    if [ -n "$MARIADB_MASTER_HOST" ]; then
        echo "CHANGE MASTER TO MASTER_HOST = $(sql_string "$MARIADB_MASTER_HOST"), MASTER_PORT = ${MARIADB_MASTER_PORT:-3306},"
        echo "MASTER_USER = $user, MASTER_PASSWORD = $(sql_string "$MARIADB_REPLICATION_PASSWORD"), MASTER_CONNECT_RETRY = 10;"
    elif [ -n "$MARIADB_REPLICATION_USER" ]; then
        create_user "$user" "$MARIADB_REPLICATION_PASSWORD" "$MARIADB_REPLICATION_PASSWORD_HASH"
        echo "GRANT REPLICATION REPLICA ON *.* TO $user;"
    fi
}

# Prints all the statements for a new database.
accounts() {
    unlogged_session
    system_accounts
    health_account "$DATADIR/.my-healthcheck.cnf"
    echo "SET sql_log_bin = 1;"
    application_account
    replication
}
