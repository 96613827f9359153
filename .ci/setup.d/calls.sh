# shellcheck shell=bash
# The servers and clients with which CallAgreementIT, CallOutcomesIT and CallSecretsIT compare the observer of calls.
apt_install nftables postgresql redis-server nginx-light wrk dnsmasq-base bind9-dnsutils
apt_install mariadb-server php-fpm nghttp2-client netcat-openbsd python3-redis python3-psycopg
# The same for BrokerAgreementIT.
apt_install mosquitto python3-paho-mqtt
