#!/bin/bash
# shellcheck disable=SC2034,SC2154 # shared with ../../lib
# An invoicing service on MongoDB, etcd and Gearman, which reports to a tax office over SFTP. README.md describes it.

daemon_user=daemon
front=h2o
add_hosts billing-1 billing-2 billing-3
add_outside_hosts tax-4
program nsd billing-3 53
program dropbear tax-4 22
program mongod-a billing-3 27017
program mongod-b billing-2 27017
program arbiter billing-1 27017
program etcd billing-3 2379
program gearmand billing-2 4730
program clamd billing-1 /run/clamav/clamd.ctl
program renderer billing-2 -
program courier billing-2 -
program invoice-api billing-1 /run/invoices/api.sock
program h2o billing-1 443
site=https://$(address h2o)
target=$site/customers/1/invoices
zone=/etc/nsd/corp.test.zone

configure_names() {
    local host
    for host in "${mesh_hosts[@]}"; do write "$host" /etc/resolv.conf <<<"nameserver $(address nsd)"; done
    write billing-3 /etc/nsd/nsd.conf <<END
server:
    ip-address: $(address nsd)
    pidfile: ""
    xfrdir: /var/lib/nsd
remote-control:
    control-enable: no
zone:
    name: corp.test
    zonefile: $zone
END
    write billing-3 $zone <<END
@ 30 SOA ns hostmaster 1 3600 600 86400 30
@ 30 NS ns
ns 30 A $(address nsd)
etcd 30 A $(address etcd)
jobs 30 A $(address gearmand)
tax-gateway 30 A $(address dropbear)
END
}

configure_stores() {
    local host
    for host in "${mesh_hosts[@]}"; do
        on "$host" useradd -l -U -u 5000 mongod
        on "$host" install -d -o mongod /var/lib/mongod /usr/local/mongodb
        on "$host" mount --bind "$tools/invoices" /usr/local/mongodb
    done
    on billing-3 install -d -o etcd -m 700 /var/lib/etcd/billing
    start mongod arbiter etcd
    mongo 'admin.command("replSetInitiate", {"_id": "billing", "members": [{"_id": 0, "host": "billing-3"},
        {"_id": 1, "host": "billing-2"}, {"_id": 2, "host": "billing-1", "arbiterOnly": True}]})' billing-3
    make_primary billing-3
    mongo 'db.invoices.create_index([("customer", 1), ("_id", -1)])'
    await 30 etcd etcd_control put /settings/letterhead 'Acme Invoicing'
}

configure_programs() {
    local host name
    for host in billing-1 billing-2; do
        on $host useradd -l -U -u 5001 -m -d /var/lib/invoices invoices
        for name in backends jobs; do write $host /srv/invoices/$name.py <"$stock/apps/invoices/$name.py"; done
    done
    for name in invoice-api renderer courier; do
        on "${host_of[$name]}" install "$stock/apps/invoices/$name.py" /srv/invoices/$name
    done
    on billing-1 install -d -o invoices /run/invoices
    on billing-2 mkdir /srv/spool
    on billing-2 mount -t tmpfs -o size=32m tmpfs /srv/spool
}

configure_gateway() {
    on billing-2 setpriv --reuid invoices --regid invoices --clear-groups \
        sh -c 'mkdir /var/lib/invoices/.ssh && ssh-keygen -q -t ed25519 -N "" -f /var/lib/invoices/.ssh/id_ed25519'
    on tax-4 useradd -l -U -u 5002 -m -d /srv/acme -s /bin/sh -p '*' acme
    on billing-2 cat /var/lib/invoices/.ssh/id_ed25519.pub | write tax-4 /srv/acme/.ssh/authorized_keys
    on tax-4 chown -R acme /srv/acme
    new_host_key
    trust_host_key
}

configure_front() {
    on billing-1 install -d -o clamav /run/clamav /var/lib/clamav/signatures
    write billing-1 /etc/clamav/clamd.conf <<END
Foreground yes
LogTime yes
LocalSocket /run/clamav/clamd.ctl
LocalSocketMode 666
DatabaseDirectory /var/lib/clamav/signatures
END
    signature base Lab.Marker 'a marker for the lab'
    certificate billing-1 "IP:$(address h2o)" 90
    write billing-1 /etc/h2o/h2o.conf <<END
user: www-data
num-threads: 1
http1-request-timeout: 120
access-log: /var/log/h2o/access.log
listen:
  host: 0.0.0.0
  port: 443
  ssl: {certificate-file: /etc/ssl/site.pem, key-file: /etc/ssl/site.key, ocsp-update-interval: 0, neverbleed: "OFF"}
hosts:
  default:
    paths:
      /:
        proxy.reverse.url: "http://[unix:/run/invoices/api.sock]/"
        proxy.preserve-host: "ON"
END
}

configure() {
    configure_names
    configure_stores
    configure_programs
    configure_gateway
    configure_front
}

prepare() { settle; }

# serve INSTANCE USER COMMAND...: output that systemd would put in the journal goes to /var/log/NAME/NAME.log.
serve() {
    local name=${1%-?}
    on "${host_of[$1]}" install -d -o "$2" -g adm -m 2750 "/var/log/$name"
    # shellcheck disable=SC2016
    spawn "$1" setpriv --reuid "$2" --regid "$2" --clear-groups sh -c 'exec "$@" >>"/var/log/$0/$0.log" 2>&1' "$name" "${@:3}"
}

run_mongod() {
    serve "$1" mongod /usr/local/mongodb/bin/mongod --replSet billing --dbpath /var/lib/mongod --bind_ip_all --nounixsocket \
        --wiredTigerCacheSizeGB 0.25 --oplogSize 64
}
run_mongod-a() { run_mongod mongod-a; }
run_mongod-b() { run_mongod mongod-b; }
run_arbiter() { run_mongod arbiter; }
run_etcd() {
    serve etcd etcd etcd --data-dir /var/lib/etcd/billing --quota-backend-bytes 16777216 \
        --listen-client-urls http://0.0.0.0:2379 --advertise-client-urls http://etcd.corp.test:2379
}
run_nsd() { serve nsd root nsd -d; }
run_dropbear() { serve dropbear root dropbear -F -E -s -r /etc/dropbear/host_key; }
run_gearmand() { serve gearmand gearman gearmand --listen=0.0.0.0 --log-file=stderr; }
run_clamd() { serve clamd clamav clamd; }
run_renderer() { serve renderer invoices /srv/invoices/renderer; }
run_courier() { serve courier invoices /srv/invoices/courier; }
run_invoice-api() { serve invoice-api invoices /srv/invoices/invoice-api; }
run_h2o() { serve h2o root h2o -c /etc/h2o/h2o.conf; }

start_load() {
    stream users 3 "request 45 GET $site/customers/{200}/invoices" "request 13 GET $site/invoices/{10}" \
        "request 2 GET $site/invoices/900{999}" "request 25 POST $site/customers/{200}/invoices" \
        "request 15 POST $site/customers/{200}/receipts %PDF-1.4 receipt {999999}"
}

# mongo PYTHON [HOST]: runs it with "admin" and "db" on the primary, or on that host's member.
mongo() {
    local options='"billing-2,billing-3", replicaSet="billing"'
    [ $# = 1 ] || options="'$2', directConnection=True"
    on billing-3 timeout 60 /usr/bin/python3 -c "import pymongo, time
client = pymongo.MongoClient($options)
admin, db = client.admin, client.billing
$1"
}

make_primary() {
    mongo 'while not admin.command("isMaster")["ismaster"]:
    admin.command("replSetStepUp", check=False)
    time.sleep(1)' "$1"
}

etcd_control() { on billing-3 etcdctl "$@"; }

# signature FILE NAME TEXT: clamd reads it at its next start or reload.
signature() { write billing-1 "/var/lib/clamav/signatures/$1.ndb" <<<"$2:0:*:$(printf %s "$3" | od -An -v -tx1 | tr -d ' \n')"; }

new_host_key() { on tax-4 sh -c 'mkdir -p /etc/dropbear && cd /etc/dropbear && rm -f host_key && dropbearkey -t ed25519 -f host_key'; }
trust_host_key() {
    on tax-4 dropbearkey -y -f /etc/dropbear/host_key | sed -n 's/^ssh-/tax-gateway.corp.test &/p' |
        write billing-2 /etc/ssh/ssh_known_hosts
}

web() { curl -fsS -m 2 --noproxy '*' --cacert "$state/ca.pem" "$site$1" "${@:2}"; }
browse() { web /customers/1/invoices -o /dev/null; }
issue() { web /customers/1/invoices -d ''; }
upload() { web /customers/1/receipts -o /dev/null -H 'Content-Type: application/pdf' -d "%PDF-1.4 receipt $RANDOM"; }

# hurt browse|issue|upload: three attempts in a row fail or take 2 s.
hurt() { ! "$1" && ! "$1" && ! "$1"; }

# Prints how many of the invoices since the scenario took effect have waited over 10 s for their delivery.
late_invoices() {
    mongo "invoices = db.invoices.find({'issued': {'\$gte': $(<"$state/mark") / 1000}})
print(sum(each.get('delivered', time.time()) - each['issued'] > 10 for each in invoices))"
}

# A new invoice reaches the tax office within about 5 s.
delivers() {
    local reply
    reply=$(issue) || return 1
    for _ in {1..10}; do
        sleep 0.5
        [[ $(web "/invoices/${reply//[^0-9]/}") != *delivered* ]] || return 0
    done
    return 1
}

deliveries_stall() { [ "$(late_invoices)" -gt 0 ] && browse && upload && issue; }
works() { browse && upload && delivers; }
unharmed() { [ "$(late_invoices)" = 0 ] && works; }
works_or_wait() { works || { sleep 1 && false; }; }
settle() { await 300 'invoices to be issued and delivered' works_or_wait; }
