# shellcheck shell=bash
apt_install curl openssl nginx-light dnsmasq-base tinyproxy-bin microsocks
