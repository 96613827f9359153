# shellcheck shell=bash disable=SC2034,SC2154 # shared with sites.sh
# Each site is a namespace, in a cluster of two nodes that gets the chart afterwards, with calls turned on.

hosts=(node-1 node-2) mesh_hosts=(gossamer-voter-{0..2})

cli() { on node-1 kubectl -n gossamer exec "$1" -- gossamer "${@:2}"; }
cluster() { GOSSAMER_JAVA_OPTS=$java_options "$platforms/kubernetes-cluster" "$1" "$work" "${@:2}"; }
kubectl() { on node-1 kubectl -n "$site" "$@"; }
apply() { kubectl apply -f "/srv/$site.yaml"; }
load_image() { cluster image "$1" "$2" '{"Env": ["PATH=/usr/sbin:/usr/bin:/bin"]}'; }

boot() {
    local cache i node
    cache=$("$platforms/prepare")
    ln -s "$cache/template" "$cache/tools" "$work"
    cluster up 2
    plug node-1
    for node in "${hosts[@]}"; do route_to_webhook "$node"; done
    load_images
    "$rehearsal" || cluster gossamer gossamer:local "$distribution"
    cp -r "$stock/../../packaging/helm/gossamer" "$platforms/workloads.sh" "$work/share"
    for i in 1 2; do record "node-$i" "10.77.0.$i" "$work/node-$i/root/var/lib/gossamer"; done
    for i in 0 1 2; do
        node=node-$((1 + i % 2))
        on "$node" mkdir "/srv/voter-$i"
        on node-1 bash -ec ". /share/workloads.sh; volume gossamer data-gossamer-voter-$i $node /srv/voter-$i"
        record "gossamer-voter-$i" "gossamer-voter-$i.gossamer-voters" "$work/$node/root/srv/voter-$i"
    done
}

install_gossamer() {
    local site=gossamer i
    for i in 1 2; do ip route add "10.78.$i.0/24" via "10.77.0.$i"; done
    kubectl create namespace gossamer
    kubectl create secret generic gossamer "--from-literal=secret=$(openssl rand -hex 24)" "--from-literal=webhook-url=$webhook"
    on node-1 helm install gossamer /share/gossamer -n gossamer --set access.calls=true --wait
}

save_logs() {
    on node-1 kubectl get pods,events -A -o wide >"$logs/cluster.log"
    cp -r "$work"/node-*/root/var/log/pods/gossamer_* "$logs"
}
