# shellcheck shell=bash
# Runs the files of /docker-entrypoint-initdb.d, and defines what the official image offers to those that are sourced.

file_env() {
    setting "$@"
}

mysql_log() {
    echo "${0##*/}: [$1] ${*:2}"
}

mysql_note() {
    mysql_log Note "$@"
}

mysql_warn() {
    warn "warning: $*"
}

mysql_error() {
    fail "$*"
}

docker_sql_escape_string_literal() {
    local text=${1//[\\\']/\\&}
    printf '%s\n' "${text//$'\n'/\\n}"
}

# Unlike as_root, this reads the user's settings for clients, such as the character set of their files.
docker_exec_client() {
    mariadb --protocol=socket --host=localhost --socket="$SOCKET" --user=root --skip-ssl --database="$MARIADB_DATABASE" "$@"
}

# docker_process_sql [--dont-use-mysql-root-password] CLIENT_OPTION...
docker_process_sql() {
    local password=$MARIADB_ROOT_PASSWORD
    if [ "${1-}" = --dont-use-mysql-root-password ]; then
        password=
        shift
    fi
    # Only an option overrides a password in those settings. The client erases it from its command line.
    if [[ $(mariadb --print-defaults) == *--password* ]]; then
        set -- --password="$password" "$@"
    fi
    MYSQL_PWD=$password docker_exec_client "$@"
}

# docker_process_init_files FILE...
docker_process_init_files() {
    local init_file mysql=(docker_process_sql)
    for init_file; do
        [ -e "$init_file" ] || [ -L "$init_file" ] || continue
        require_readable "$init_file"
        echo "${0##*/}: $init_file"
        case $init_file in
        *.sh)
            require_script "$init_file"
            # shellcheck source=/dev/null
            if [ -x "$init_file" ]; then "$init_file"; else . "$init_file"; fi
            ;;
        *.sql) docker_process_sql <"$init_file" ;;
        *.sql.gz | *.sql.xz | *.sql.zst) decompress "$init_file" | docker_process_sql ;;
        *) warn "warning: $init_file is ignored" "Its name must end in .sh, .sql, .sql.gz, .sql.xz or .sql.zst." ;;
        esac
        set -eo pipefail +u # a sourced script may have changed them
    done
}

decompress() {
    case $1 in
    *.gz) zcat "$1" ;;
    *.xz) xzcat "$1" ;;
    *.zst) zstd -dc <"$1" ;;
    esac
}
