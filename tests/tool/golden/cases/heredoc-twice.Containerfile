FROM scratch
COPY <<EOF /x
same
EOF
COPY <<EOF /x
same
EOF
