#!/bin/bash
# healthcheck.sh [OPTION...] [CHECK...]: succeeds if the checks pass and the server accepts clients over TCP, which it does
# only after the first start and InnoDB's recovery. It takes the official image's arguments, except those for Galera.
# shellcheck source=packages/core/service/service.sh
. /usr/libexec/service.sh

data=/var/lib/mysql socket='' port=''
[ ! -r /tmp/mariadb.address ] || { read -r data && read -r socket && read -r port; } </tmp/mariadb.address
defaults=()
needs_connection=yes
declare -A replica

has_login() {
    [ ${#defaults[@]} != 0 ] || [ -r "$data/.my-healthcheck.cnf" ]
}

# query SQL [CLIENT_OPTION...]
query() {
    local login=("${defaults[@]}")
    if [[ -r $data/.my-healthcheck.cnf && ! ${defaults[*]} =~ -file=|--no-defaults ]]; then
        login+=(--defaults-extra-file="$data/.my-healthcheck.cnf")
    fi
    mariadb "${login[@]}" --protocol=socket --host=localhost ${socket:+--socket="$socket"} --skip-ssl --batch -e "$@"
}

check_connect() {
    local skips_networking
    needs_connection=
    if has_login && skips_networking=$(query 'SELECT @@skip_networking' -N 2>/dev/null); then
        [ "$skips_networking" = 0 ]
    else
        # A refused login is an answer too.
        mariadb-admin --protocol=tcp --host=127.0.0.1 ${port:+--port="$port"} --skip-ssl --silent ping &>/dev/null
    fi
}

check_innodb_initialized() {
    local support
    if has_login && support=$(query "SELECT support FROM information_schema.engines WHERE engine = 'InnoDB'" -N); then
        [[ $support == DEFAULT || $support == YES ]]
    else
        check_connect
    fi
}

check_innodb_buffer_pool_loaded() {
    [[ $(query "SHOW STATUS LIKE 'innodb_buffer_pool_load_status'") == *completed* ]]
}

# mariadb-upgrade locks this file while it runs.
check_mariadbupgrade() {
    [ ! -e "$data/mariadb_upgrade_info" ] || flock -n 0 <"$data/mariadb_upgrade_info"
}

check_replication() {
    local rows field value sources="REPLICA '${replica[name]}'"
    local behind=${replica[seconds_behind_master]} delay=${replica[sql_remaining_delay]}
    [ -z "${replica[all]}" ] || sources='ALL REPLICAS'
    rows=$(query "SHOW $sources STATUS" --vertical) || return
    while read -r field value; do
        case $field in
        Slave_IO_Running:) [[ -z ${replica[io]}$behind$delay || $value != No ]] ;;
        Slave_SQL_Running:) [[ -z ${replica[sql]} || $value != No ]] ;;
        Seconds_Behind_Master:) [[ -z $behind || ($value =~ ^[0-9]+$ && $value -le $behind) ]] ;;
        SQL_Remaining_Delay:) [[ -z $delay || ! $value =~ ^[0-9]+$ || $value -le $delay ]] ;;
        esac || return
    done <<<"$rows"
}

while [ $# != 0 ]; do
    option=${1/#--su-mysql/--su=mysql}
    shift
    if [[ $option != *=* && ${1:---} != --* ]]; then
        option+="=$1"
        shift
    fi
    name=${option%%=*}
    case $option in
    --su=*) [[ $EUID != 0 ]] || exec su-exec "${option#*=}" "$0" "$@" ;;
    --datadir=*) data=${option#*=} ;;
    --no-defaults) defaults=("$option") ;;
    --defaults-*=*) defaults+=("$option") ;;
    --no-connect) needs_connection= ;;
    --replication_all | --replication_io | --replication_sql) replica[${option#*_}]=yes ;;
    --replication_*=*) replica[${name#*_}]=${option#*=} ;;
    --connect | --innodb_initialized | --innodb_buffer_pool_loaded | --mariadbupgrade | --replication)
        "check_${option#--}" || fail "the check $option failed"
        ;;
    *) fail "$option is not supported" "Run the query with: mariadb -e" ;;
    esac
done
[ -z "$needs_connection" ] || check_connect
