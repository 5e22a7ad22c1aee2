# Prints each root in Mozilla's certdata.txt that is trusted for servers: a file name, then its bytes as \ooo.
# A root that was distrusted before AFTER (YYMMDD) has no valid certificates left.
# The first file lists the labels of blocked roots.
NR == FNR { blocked["CKA_LABEL UTF8 " $0]; next }
/^CKA_LABEL/ { label = $0 }
/^CKA_VALUE MULTILINE_OCTAL/ { into = "certificate"; certificate = since = ""; next }
/^CKA_NSS_SERVER_DISTRUST_AFTER MULTILINE_OCTAL/ { into = "since"; next }
/^END/ { into = "" }
into == "certificate" { certificate = certificate $0 }
into == "since" { since = since $0 }
/^CKA_TRUST_SERVER_AUTH.*TRUSTED_DELEGATOR/ && !(label in blocked) {
    gsub(/\\06/, "", since)    # the digits of a date
    gsub(/\\070/, "8", since)
    gsub(/\\071/, "9", since)
    split(label, quoted, "\"")
    name = quoted[2]
    gsub(/[ \/,]/, "_", name)    # the names that Debian and Alpine use
    gsub(/[()]/, "=", name)
    if (since == "" || substr(since, 1, 6) >= AFTER) print name, certificate
}
