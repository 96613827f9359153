# shellcheck shell=bash disable=SC2034,SC2154 # shared with ../stock/lib and the platform's file
# What the applications on hosts of ../platforms/systemd-host share. These functions replace those of ../stock/lib.
# An application sets `hosts` and `mesh_hosts`, and defines `boot`, which starts the hosts and plugs them in, and `save_logs`.

export CI_TOOLS=${tools%/*}
containers=$stock/../containers platforms=$stock/../platforms distribution=${gossamer%/bin/gossamer}
# The hosts' files are too large for the state directory, which is in memory.
work=${logs%/*}/hosts
java_options='-XX:TieredStopAtLevel=1 -Dgossamer.evidence.file=/var/lib/gossamer/lab.evidence'

on() { "$platforms/systemd-host" exec "$work/$1" "${@:2}"; }
cli() { on "$1" env GOSSAMER_CDS=off gossamer "${@:2}"; }

# record NAME ADDRESS DATA_DIRECTORY: lists a daemon for the recorder.
record() {
    echo "$1 $2" >>"$state/nodes"
    ln -s "$3/lab.evidence" "$state/mesh/$1.evidence"
}

# plug HOST: connects a host, and any that are linked to it, to the lab's switch.
plug() {
    ip link add name "$1" master sites up type veth peer name uplink netns "$(<"$work/$1/pid")"
    on "$1" ip link set uplink master lan up
}

route_to_webhook() { on "$1" ip route add "$network.1" via 10.77.0.254; }

# The lab, which sends the requests and receives the pages, joins the hosts' network as 10.77.0.254.
create_hosts() {
    mkdir -p "$state"/{mesh,load,background} "$work"
    ip link set lo up
    ip link add name sites address 02:77:00:00:00:fe up type bridge
    ip address add 10.77.0.254/24 dev sites
    ip address add "$network.1/32" dev sites
    create_authority
    boot
}

# unpack_gossamer HOST: as from the tarball.
unpack_gossamer() {
    local root=$work/$1/root
    cp -a "$distribution" "$root/opt/gossamer"
    printf 'GOSSAMER_CDS=off\nGOSSAMER_JAVA_OPTS="-Dos.version=6.8.0 %s"\n' "$java_options" >"$root/etc/default/gossamer"
    on "$1" ln -s /opt/gossamer/bin/gossamer /usr/local/bin
}

await_log_reader() { await 120 "the daemon of $1 to read logs" test -e "$work/$1/root/var/lib/gossamer/log-positions"; }

# The application was there before Gossamer.
start_application() { :; }

remove_hosts() {
    local host
    save_logs || true
    for host in "${hosts[@]}"; do
        [ ! -e "$work/$host/pid" ] || "$platforms/systemd-host" cut "$work/$host"
    done
    rm -rf "$work"
}
