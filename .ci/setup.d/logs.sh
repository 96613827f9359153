# shellcheck shell=bash
apt_install logrotate nginx rsyslog systemd
