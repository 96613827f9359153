# shellcheck shell=bash
# The servers that DatabasesIT and DatabasePageIT connect, an application's driver, and the way from a browser into their host.
apt_install postgresql mariadb-server python3-psycopg socat
