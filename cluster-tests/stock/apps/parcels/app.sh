#!/bin/bash
# shellcheck disable=SC2034,SC2154 # shared with ../../lib
# A back end on Debian's RabbitMQ, PostgreSQL and MariaDB, whose own programs log nothing.
database=parcels
daemon_user=daemon
front=intake
add_hosts depot-1 depot-2 depot-3
add_outside_hosts outside-4
program dnsmasq outside-4 53
program provider outside-4 443
program postgres depot-3 5432
program mariadb depot-3 3306
program rabbitmq depot-3 5672
program labeller depot-2 -
program biller depot-2 -
program intake depot-1 80

configure() {
    on depot-1 sysctl -qw net.ipv4.ip_unprivileged_port_start=80
    certificate outside-4 DNS:api.payments.test 90
    write outside-4 /srv/provider.py <"$stock/apps/workers/provider.py"
    write depot-2 /etc/resolv.conf <<<"nameserver $(address dnsmasq)"
    for file in consumer labeller biller intake; do ship $file.py; done
    start postgres
    create_database parcels
    on depot-3 install -d -o mysql -g adm -m 2750 /var/log/mysql /var/lib/invoices /run/mysqld
    printf '%s\n' '[mysqld]' 'bind-address = 0.0.0.0' 'datadir = /var/lib/invoices' 'skip-name-resolve' |
        write depot-3 /etc/mysql/mariadb.conf.d/60-parcels.cnf
    on depot-3 mariadb-install-db --user=mysql --skip-test-db >/dev/null
    start mariadb
    mysql "CREATE DATABASE parcels; CREATE USER app IDENTIFIED BY 'app'; GRANT SELECT, INSERT ON parcels.* TO app;
        CREATE TABLE parcels.invoices (id serial, depot int NOT NULL)" mysql
    start rabbitmq
    await 60 RabbitMQ rabbit add_user app app
    rabbit set_permissions app '.*' '.*' '.*'
}

rabbit() {
    on depot-3 env -i PATH="$base_path" HOME="$state/home" LANG=C.UTF-8 /usr/lib/rabbitmq/bin/rabbitmqctl -q -n rabbit@localhost "$@"
    took_effect
}

# ship FILE [OLD NEW]: running programs keep the code that they have.
ship() {
    local host=depot-2
    [ "$1" != intake.py ] || host=depot-1
    write $host "/srv/parcels/$1" <"$stock/apps/parcels/$1"
    [ $# = 1 ] || edit $host "/srv/parcels/$1" "$2" "$3"
}

# run_as USER NAME
run_as() {
    spawn "$2" SSL_CERT_FILE="$state/ca.pem" setpriv --reuid "$1" --regid "$(id -g "$1")" --clear-groups \
        /usr/bin/python3 -B "/srv/parcels/$2.py"
}
run_intake() { run_as www-data intake; }
run_labeller() { run_as lp labeller; }
run_biller() { run_as mail biller; }
run_mariadb() { spawn mariadb setpriv --reuid mysql --regid mysql --clear-groups mariadbd; }
run_provider() { spawn provider /usr/bin/python3 /srv/provider.py; }
run_dnsmasq() {
    spawn dnsmasq dnsmasq -k --no-resolv --no-hosts --local=/test/ --log-facility=- "--host-record=api.payments.test,$(address provider)"
}

start_load() {
    local site
    site=http://$(address intake)
    stream users 4 "request 50 GET $site/depots/{100}" "request 50 POST $site/depots/{100}/parcels"
}
