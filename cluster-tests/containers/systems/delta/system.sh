# shellcheck shell=bash disable=SC2154 # shared with ../../sites.sh
# The system delta: smart meters and the app that shows their readings. README.md describes the verbs.

# shellcheck source=/dev/null
. "$containers/common/customers.sh"

image_root() { "$containers/systems/delta/image"; }

load_images() {
    local name root
    root=$(image_root)
    load_image meters:1.0.0 "$root"
    for name in "${sites[@]}"; do
        on node-1 mount --mkdir -t tmpfs -o size=64m data "/srv/$name-influxdb"
        tar -C "$root/var/lib/influxdb" -c . | on node-1 tar -C "/srv/$name-influxdb" -x
    done
    start_customers "$root/root/ca.pem"
}

write_site() { sed "s/\bSITE\b/$site/g; s/\bPORT\b/$(port)/g; s/\bMQTT_PORT\b/$(($(port) + 1000))/g" "$manifest" >"$(site_file)"; }
page() { journey usage; }
serves() { ends usage 200 && ends reading 200; }
start_users() { stream "$site" 1.5 "request 3 GET $(journey reading)" "request 2 GET $(journey usage)"; }

influx() { inside influxdb influx -username admin -password admin -database energy -execute "$1"; }
reload_broker() { inside mosquitto kill -HUP 1; }

# release WORKLOAD VERSION OLD NEW
release() {
    build_release meters "$2" "$1.py" "$3" "$4"
    change "  $1:"$'\n    <<: *base' "  $1:"$'\n    <<: *base\n'"    image: meters:$2"
    mark
    apply
}

# broker_certificate DAYS
broker_certificate() {
    local keys
    keys=$(image_root)/root
    openssl x509 -req -in "$keys/server.csr" -CA "$keys/ca.pem" -CAkey "$keys/ca.key" -days "$1" -copy_extensions copy |
        docker exec -i "$(container mosquitto)" sh -c 'cat >/etc/mosquitto/server.pem'
    reload_broker
}
