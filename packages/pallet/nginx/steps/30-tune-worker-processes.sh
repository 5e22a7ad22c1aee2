#!/bin/sh
# With NGINX_ENTRYPOINT_WORKER_PROCESSES_AUTOTUNE, nginx gets one worker for each CPU that the container may use.
set -eu
. /usr/libexec/service.sh
[ -n "${NGINX_ENTRYPOINT_WORKER_PROCESSES_AUTOTUNE-}" ] || exit 0

# Quota and period, from cgroup v2 or v1. Without a limit, the quota is "max" or -1.
workers=$(cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/cpu/cpu.cfs_quota_us /sys/fs/cgroup/cpu/cpu.cfs_period_us 2>/dev/null |
    xargs | awk -v cpus="$(nproc)" '{ print ($1 + 0 > 0 && $1 < cpus * $2 ? int(($1 + $2 - 1) / $2) : cpus) }')
tuned=$(sed "s/^worker_processes[^;]*/worker_processes $workers/" /etc/nginx/nginx.conf)
printf '%s\n' "$tuned" >/etc/nginx/nginx.conf ||
    warn "warning: NGINX_ENTRYPOINT_WORKER_PROCESSES_AUTOTUNE needs a writable /etc/nginx/nginx.conf"
