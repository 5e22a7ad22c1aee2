# Prints the hunks of a unified diff that match the pattern WANTED, below the names of their files.
function end_hunk() {
    if (hunk ~ WANTED) {
        printf "%s%s", names, hunk
        names = ""
    }
    hunk = ""
}
/^--- / { end_hunk(); names = $0 "\n"; next }
/^\+\+\+ / { names = names $0 "\n"; next }
/^@@ / { end_hunk() }
{ hunk = hunk $0 "\n" }
END { end_hunk() }
