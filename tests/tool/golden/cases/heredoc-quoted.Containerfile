FROM scratch
ENV X=expanded
COPY <<"EOF" /quoted
$X
EOF
COPY <<EOF /expanded
$X and \$X
EOF
COPY <<-EOF /tabs
	one
		two
	EOF
