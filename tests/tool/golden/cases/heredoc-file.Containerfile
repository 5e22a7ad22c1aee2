FROM scratch
COPY <<EOF /etc/motd
Hello,
  world $HOME
EOF
