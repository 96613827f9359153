# shellcheck shell=bash
apt_install curl openssl prometheus tcpdump
conda_install grpcurl
