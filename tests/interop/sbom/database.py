"""database.py FILE: gives grype a database of made-up vulnerabilities, in $GRYPE_DB_CACHE_DIR."""

import json
import os
import sqlite3
import subprocess
import sys
from contextlib import closing

BY_CPE = {"CVE-2099-0001": ("openssl", "openssl"), "CVE-2099-0002": ("zlib", "zlib"), "CVE-2099-0003": ("perl", "perl")}
BY_NAME = {
    "CVE-2099-0004": ("rust-crate", "memchr"),
    "CVE-2099-0005": ("go-module", "golang.org/x/sys"),
    "CVE-2099-0006": ("npm", "@scope/module"),
}


def insert(database: sqlite3.Connection, table: str, **row: object) -> int | None:
    statement = f"INSERT INTO {table} ({', '.join(row)}) VALUES ({', '.join('?' * len(row))})"
    return database.execute(statement, list(row.values())).lastrowid


def add_vulnerability(database: sqlite3.Connection, cve: str, provider: str, table: str, **subject: object) -> None:
    details = insert(database, "blobs", value=json.dumps({"id": cve}))
    handle = insert(database, "vulnerability_handles", name=cve, status="active", provider_id=provider, blob_id=details)
    versions = insert(database, "blobs", value=json.dumps({"ranges": [{"version": {"constraint": "< 99.0.0"}}]}))
    insert(database, table, vulnerability_id=handle, blob_id=versions, **subject)


def main(file: str) -> None:
    # grype creates its tables when it imports a database.
    with closing(sqlite3.connect(file)) as database, database:
        database.execute(
            "CREATE TABLE db_metadata (`build_timestamp` datetime NOT NULL, "
            "`model` integer NOT NULL, `revision` integer NOT NULL, `addition` integer NOT NULL)"
        )
        database.execute("INSERT INTO db_metadata VALUES (datetime('now'), 6, 1, 0)")
    subprocess.run(["grype", "db", "import", file], check=True)
    os.replace(f"{os.environ['GRYPE_DB_CACHE_DIR']}/6/vulnerability.db", file)

    with closing(sqlite3.connect(file)) as database, database:
        for provider in ("nvd", "github"):
            insert(database, "providers", id=provider)
        for cve, (vendor, product) in BY_CPE.items():
            cpe = insert(database, "cpes", part="a", vendor=vendor, product=product)
            add_vulnerability(database, cve, "nvd", "affected_cpe_handles", cpe_id=cpe)
        for cve, (ecosystem, name) in BY_NAME.items():
            package = insert(database, "packages", ecosystem=ecosystem, name=name)
            add_vulnerability(database, cve, "github", "affected_package_handles", package_id=package)
    subprocess.run(["grype", "db", "import", file], check=True)


if __name__ == "__main__":
    main(sys.argv[1])
