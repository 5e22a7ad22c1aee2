# shellcheck shell=bash
# musl sorts text by bytes. In an index that glibc sorted, the server would miss rows and accept duplicates.
# The catalogs record a version for each of glibc's collations, and none for musl's.

foreign_collations="
    SELECT 'foreign: database ' || datname || ' uses ' || datcollate
    FROM pg_database WHERE datlocprovider = 'c' AND datcollversion IS NOT NULL
    UNION ALL
    SELECT 'foreign: ' || relation::regclass || ' in database ' || current_database() || ' uses ' || collname
    FROM (SELECT indexrelid, indcollation FROM pg_index UNION ALL SELECT partrelid, partcollation FROM pg_partitioned_table)
        AS sorted (relation, collations)
    JOIN pg_collation ON oid = ANY (collations) AND collprovider = 'c' AND collversion IS NOT NULL
    UNION ALL
    SELECT 'database: ' || datname FROM pg_database WHERE datconnlimit <> -2 AND datname <> 'template0'"

# Prints the files of pg_collation (3456) and pg_database (1262, or a number from 16384 on after VACUUM FULL).
catalog_files() {
    local file
    cat "$PGDATA"/base/*/3456 "$PGDATA"/global/1262 2>/dev/null || :
    for file in "$PGDATA"/global/[0-9][0-9][0-9][0-9][0-9]*; do
        if [ -f "$file" ] && [[ $(strings "$file") == *template0* ]]; then cat "$file"; fi
    done
}

# Looks for a text value such as "2.36", whose length byte is 11. Deleted rows match, too.
has_glibc_version() {
    catalog_files | tr -cs '\013.0-9' ' ' | grep $'\0132[.][0-9][0-9]' >/dev/null
}

# ask_offline DATABASE OPTION...: prints the rows of the query above, without accepting connections. No rows is an error.
ask_offline() {
    postgres --single "${@:2}" -c exit_on_error=on -c log_checkpoints=off "$1" <<<"${foreign_collations//$'\n'/ }" |
        sed -n 's/^\t 1: [^=]*= "\(.*\)"\t(typeid.*/\1/p' | grep .
}

refuse_foreign_data() {
    fail_with_migration "the data in $PGDATA was sorted by glibc's collations, so its indexes would be wrong here" "$@"
}

# check_collations OPTION...: the catalogs are queried only if their files suggest that glibc was involved.
check_collations() {
    local databases database answer findings
    has_glibc_version || return 0

    # A replica or point-in-time restore cannot be opened without starting its recovery.
    if compgen -G "$PGDATA/*.signal" >/dev/null; then
        refuse_foreign_data "A replica or a restore needs a primary on the same C library."
    fi
    [ "${1-}" != --single ] || return 0
    answer=$(ask_offline template1 "$@")
    mapfile -t databases < <(sed -n 's/^database: //p' <<<"$answer")
    for database in "${databases[@]}"; do
        [[ $answer == *'foreign: '* ]] || answer=$(ask_offline "$database" "$@")
    done
    mapfile -t findings < <(sed -n 's/^foreign: //p' <<<"$answer")
    [ ${#findings[@]} = 0 ] || refuse_foreign_data "${findings[@]:0:5}"
}
