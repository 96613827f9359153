# shellcheck shell=bash disable=SC2154 # shared with ../../sites.sh
# The system eta: a market for second-hand goods. README.md describes the verbs.

# shellcheck source=/dev/null
. "$containers/common/customers.sh"

load_images() {
    local name
    load_image market:1.0.0 "$("$sources/image")"
    for name in mariadb:10.11 meilisearch:1.5 minio:2025.01 nats:2.9 traefik:3.7; do docker tag market:1.0.0 "$name"; done
    for name in "${sites[@]}"; do on node-1 mount --mkdir -t tmpfs -o size=256m objects "/srv/$name-objects"; done
    start_customers
}

start_site() {
    apply mariadb meilisearch minio nats
    await 180 "the setup of $site" tool node setup.js
    apply
}

page() { journey browse; }
serves() { ends browse 200 && ends browse 200 && ends search 200 && ends sell 200; }
start_users() { stream "$site" 1.5 "request 5 GET $(journey browse)" "request 3 GET $(journey search)" "request 2 GET $(journey sell)"; }

tool() { compose run --rm -T tools "$@" </dev/null; }
administer() { tool node -e "import * as market from './clients.js'; $1; process.exit()"; }
sql() { inside mariadb mariadb market -e "$1"; }
volume() { echo "/var/lib/docker/volumes/${site}_$1/_data"; }

# release WORKLOAD VERSION OLD NEW
release() {
    build_release market "$2" "$1.js" "$3" "$4"
    change "    command: node $1.js" "    image: market:$2"$'\n'"    command: node $1.js"
    apply
}
