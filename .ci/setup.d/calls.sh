# shellcheck shell=bash
# The servers and clients with which CallAgreementIT compares the observer of calls.
apt_install nftables postgresql redis-server nginx-light wrk dnsmasq-base bind9-dnsutils
# The same for BrokerAgreementIT.
apt_install mosquitto python3-paho-mqtt
