#!/bin/bash
# shellcheck source=/dev/null disable=SC2034,SC2154 # shared with ../../lib
# A help desk on three hosts with systemd. README.md describes it and its verbs.
. "$stock/../containers/private-hosts.sh"
. "$containers/common/customers.sh"

hosts=(desk-1 mail-2 data-3) mesh_hosts=("${hosts[@]}")
site=zeta sources=$stock/apps/zeta target=https://help.corp.test/rt/
java_options+=' -Djavax.net.ssl.trustStore=/etc/ssl/corp-ca.jks'
declare -A units_of=([desk-1]='exim4 fail2ban nginx rt5-fcgi' [mail-2]='exim4 named' [data-3]='postgresql pg_dump@15-main.timer session-cleanup.timer')
site_names=DNS:help.corp.test,DNS:rt.corp.test,IP:10.77.0.1

port() { echo 443; }
address() { echo "10.77.0.${1##*-}"; }
serves() { ends front 200 && ends ticket 200 && ends search 200 && ends reply 200 && ends mail 200; }
sql() { on data-3 runuser -u postgres -- psql -XqAt -v ON_ERROR_STOP=1 rtdb -c "$1"; }

power_off() { "$platforms/systemd-host" cut "$work/$1"; }

power_on() {
    "$platforms/systemd-host" up "$work/$1" "${1##*-}"
    ip link delete "$1" 2>/dev/null || true
    plug "$1"
    route_to_webhook "$1"
    on "$1" ip route add 203.0.113.0/24 via 10.77.0.254
}

# on_the_wire HOST RULE: an nftables rule in the lab's switch, for packets to and from that host.
on_the_wire() {
    local hook rules=''
    for hook in prerouting:iifname postrouting:oifname; do
        rules+="chain ${hook%:*} { type filter hook ${hook%:*} priority 0; ${hook#*:} $1 ${*:2}; }; "
    done
    nft "table bridge wire { $rules }"
}
clear_wire() { nft delete table bridge wire; }

# Debian's Exim would retry only after a quarter of an hour.
flush_mail() {
    local host
    for host in desk-1 mail-2; do
        on "$host" find /var/spool/exim4/db -type f -delete
        on "$host" exim4 -qff
    done
}

create_host() {
    local root=$work/$1/root
    "$platforms/systemd-host" clone "$work/$1" "$2"
    cp -r --no-preserve=mode "$sources/files/$1/." "$root"
    cp "$state/ca.pem" "$root/usr/local/share/ca-certificates/corp.crt"
    cp "$state/ca.jks" "$root/etc/ssl/corp-ca.jks"
    printf '%s\n' 'search corp.test' 'nameserver 10.77.0.2' >"$root/etc/resolv.conf"
    echo "$1.corp.test" >"$root/etc/mailname"
    # A private host may not raise its limits, which PAM would log at each login.
    sed -i /pam_limits/d "$root"/etc/pam.d/*
    power_on "$1"
    on "$1" update-ca-certificates
    record "$1" "$(address "$1")" "$root/var/lib/gossamer"
}

# Customers come from 203.0.113.9. The other addresses are those of third parties and strangers.
boot() {
    local host last template
    template=$("$sources/template")
    for last in 9 25 66 80; do ip address add "203.0.113.$last/32" dev sites; done
    ip route replace 10.77.0.0/24 dev sites src 203.0.113.9
    for host in "${hosts[@]}"; do create_host "$host" "$template"; done
    start_customers "$state"
}

start_services() {
    local host
    certificate desk-1 "$site_names" 90
    certificate mail-2 DNS:mail.corp.test 90
    on mail-2 install -g Debian-exim -m 640 /etc/ssl/site.key /etc/ssl/site.key.new
    on mail-2 mv /etc/ssl/site.key{.new,}
    on data-3 tee -a /etc/postgresql/15/main/pg_hba.conf <<<'host rtdb rtuser 10.77.0.0/24 scram-sha-256'
    for host in data-3 mail-2 desk-1; do
        # --now would not start Exim, which has only an init script.
        on "$host" sh -ec "systemctl enable ${units_of[$host]}; systemctl start ${units_of[$host]}"
    done
    await 180 'the help desk to serve' serves
}

install_gossamer() {
    local host
    for host in "${hosts[@]}"; do unpack_gossamer "$host"; done
    cli desk-1 init --service
    cli desk-1 status --wait
    for host in mail-2 data-3; do cli desk-1 invite --service | on "$host" sh; done
    await 120 'the mesh to accept its receiver' add_receiver
    for host in "${hosts[@]}"; do await_log_reader "$host"; done
}

start_mesh() {
    start_services
    "$rehearsal" || install_gossamer
}

start_load() {
    stream pages 1.7 "request 1 GET $(journey front)" "request 5 GET $(journey ticket)" "request 2 GET $(journey search)"
    stream mail 0.3 "request 2 GET $(journey mail)" "request 1 GET $(journey reply)"
}

save_logs() {
    local host
    for host in "${hosts[@]}"; do
        mkdir -p "$logs/$host"
        journalctl --no-pager -D "$work/$host/root/var/log/journal" >"$logs/$host/journal.log" 2>&1 || true
        cp -r "$work/$host"/root/var/log/{exim4,nginx,postgresql} "$logs/$host"
    done
}
