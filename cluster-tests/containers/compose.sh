# shellcheck shell=bash disable=SC2034,SC2154 # shared with sites.sh
# Each site is a Compose project, on a host that gets `gossamer init --service` afterwards.

hosts=(node-1) mesh_hosts=(node-1)

docker() { on node-1 docker "$@"; }
compose() { docker compose -f "/srv/$site.yaml" "$@"; }
apply() { compose up -d "$@"; }
load_image() { "$platforms/docker-host" image "$work/node-1" "$1" "$2"; }
container() { echo "$site-$1-1"; }
inside() { docker exec "$(container "$1")" "${@:2}" </dev/null; }

# build_release IMAGE VERSION FILE OLD NEW: builds that version from 1.0.0, with a text of a file in /app replaced.
build_release() {
    local build=/srv/$site-build
    mkdir -p "$work/node-1/root$build"
    patched "${@:3}" >"$work/node-1/root$build/$3"
    printf 'FROM %s:1.0.0\nCOPY %s /app/\n' "$1" "$3" >"$work/node-1/root$build/Dockerfile"
    docker build -q -t "$1:$2" "$build"
}

boot() {
    "$platforms/docker-host" clone "$work/node-1" "$("$platforms/prepare" docker)/template"
    "$platforms/docker-host" up "$work/node-1"
    plug node-1
    route_to_webhook node-1
    load_images
    record node-1 10.77.0.1 "$work/node-1/root/var/lib/gossamer"
}

install_gossamer() {
    unpack_gossamer node-1
    cli node-1 init --service --set "alerting.receivers=[{name: ops, type: webhook, url: \"$webhook\"}]"
    await_log_reader node-1
}

save_logs() { on node-1 journalctl --no-pager -u 'gossamer*' -u docker >"$logs/node-1.log"; }
