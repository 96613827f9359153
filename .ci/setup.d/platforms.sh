# shellcheck shell=bash
# Hosts with a real systemd, Docker and Kubernetes.
apt_install debootstrap openssl runc
if [ "$(id -u)" = 0 ] && [ -d /sys/fs/cgroup/unified ]; then
    cluster-tests/platforms/prepare >/dev/null
    cluster-tests/platforms/prepare docker-current >/dev/null
fi
