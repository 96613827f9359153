# shellcheck shell=bash
# The programs that write and rotate logs in the log tests.
apt_install logrotate nginx rsyslog systemd
