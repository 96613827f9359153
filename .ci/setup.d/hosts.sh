# shellcheck shell=bash
# The programs that write and rotate logs in HostLogsIT.
apt_install logrotate rsyslog
