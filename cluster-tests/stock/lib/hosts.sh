#!/bin/bash
# shellcheck disable=SC2034,SC2154 # the settings come from ../lab, and the tables from an application's app.sh
# Hosts, and the processes on them. A host is a set of network, UTS, mount and PID namespaces.

declare -a hosts=() mesh_hosts=() instances=()
declare -A host_of=() port_of=() service_of=() env_of=() spare=() balanced=()
# The server on port 80 to which users send their requests.
front=nginx
# An application of packages sets these: the URL of its one target, and the user that runs the daemons.
target=
daemon_user=root
# Further options of "gossamer init".
init_options=()
base_path=/usr/local/bin:/usr/bin:/bin:/usr/sbin:/sbin

fail() {
    echo "lab: $*" >&2
    exit 1
}

# await SECONDS WHAT COMMAND...
await() {
    local until=$((SECONDS + $1)) what=$2
    shift 2
    until "$@"; do
        [ "$SECONDS" -lt "$until" ] || fail "timed out waiting for $what"
        sleep 0.25
    done
}

# instance NAME SERVICE HOST PORT [VARIABLE=VALUE...]: declares a process. Replicas are named SERVICE-a, SERVICE-b and so on.
instance() {
    instances+=("$1")
    service_of[$1]=$2 host_of[$1]=$3 port_of[$1]=$4 env_of[$1]=${*:5}
}

# program NAME HOST PORT|SOCKET|-: declares a program without instrumentation, which run_NAME starts. With "-", it does not listen.
program() { instance "$1" '' "$2" "$3"; }

add_hosts() {
    local host
    hosts=("$@") mesh_hosts=("$@")
    if "$rehearsal"; then return; fi
    for host; do
        instance "gossamer-$host" '' "$host" 7405
        program "calls-$host" "$host" -
    done
}

# Hosts without a daemon.
add_outside_hosts() { hosts+=("$@"); }

# address HOST|INSTANCE
address() {
    local host=${host_of[$1]-$1}
    [[ " ${hosts[*]} " == *" $host "* ]] || fail "unknown host or instance '$1'"
    echo "$network.1${host##*-}"
}

# on HOST COMMAND...
on() { nsenter -t "$(<"$state/hosts/$1")" -n -u -m -p --wdns="$state" -- "${@:2}"; }

# write HOST FILE: from standard input.
write() { on "$1" install -D -m 644 /dev/null "$2" </dev/null && on "$1" tee "$2" >/dev/null; }

descendants() {
    ps -e -o pid=,ppid= | awk -v root="$1" '
        { parent[$1] = $2 }
        END { for (pid in parent) for (up = parent[pid]; up in parent; up = parent[up]) if (up == root) { print pid; break } }'
}

alive() { [ -e "/proc/$1" ]; }
gone() { ! alive "$1"; }

# signal_tree SIGNAL PID: some of the processes may have ended already.
signal_tree() {
    local pids
    mapfile -t pids < <(descendants "$2")
    kill "-$1" "${pids[@]}" "$2" 2>/dev/null || true
}

# spawn NAME COMMAND...: starts an instance's process, detached from the calling script.
spawn() {
    (
        nsenter -t "$(<"$state/hosts/${host_of[$1]}")" -n -u -m -p --wdns="$state" -- \
            env -i PATH=$base_path HOME="$state/home" LANG=C.UTF-8 "${@:2}" </dev/null >>"$logs/$1.log" 2>&1 &
        echo $! >"$state/pid/$1"
    )
}

running() { [ -s "$state/pid/$1" ] && alive "$(<"$state/pid/$1")"; }

# listening HOST PORT
listening() {
    local net
    net=/proc/$(<"$state/hosts/$1")/net
    grep -qsE "^ *[0-9]+: [0-9A-F]+:$(printf %04X "$2") [0-9A-F:]+ 0A " "$net/tcp" "$net/tcp6"
}

write_hosts_file() {
    local name
    echo "127.0.0.1 localhost"
    for name in "${hosts[@]}" "${instances[@]}"; do echo "$(address "$name") $name"; done
    for name in "${!balanced[@]}"; do echo "$(address nginx) $name"; done
}

# The hosts have no default route and no name server, so nothing that runs on them can reach another network.
# Each has its own copy of the directories that packages configure and write.
create_host() {
    local host=$1 pid
    (
        # shellcheck disable=SC2016
        unshare --net --uts --mount --pid --fork --mount-proc bash -ec '
            hostname "$1"
            for directory in /etc /var/lib /var/cache /usr/share /usr/local /srv; do
                layer=$2/hosts/$1.files$directory
                mkdir -p "$layer" "$layer.work"
                mount -t overlay -o "lowerdir=$directory,upperdir=$layer,workdir=$layer.work" overlay "$directory"
            done
            for directory in /run /var/log; do mount -t tmpfs -o mode=755 tmpfs "$directory"; done
            rm -f /etc/hosts /etc/resolv.conf
            cp "$2/etc-hosts" /etc/hosts
            touch /etc/resolv.conf
            mount -t sysfs sysfs /sys
            touch "$2/hosts/$1.ready"
            while :; do sleep 3600; done' - "$host" "$state" </dev/null >>"$logs/hosts.log" 2>&1 &
        echo $! >"$state/hosts/$host.parent"
    )
    await 20 "host $host" test -e "$state/hosts/$host.ready"
    pid=$(pgrep -P "$(<"$state/hosts/$host.parent")")
    echo "$pid" >"$state/hosts/$host"
    ip link add name "$host" type veth peer name eth0 netns "$pid"
    ip link set dev "$host" master "br-$application" up
    on "$host" ip -batch - <<END
link set lo up
address add $(address "$host")/24 dev eth0
link set eth0 up
END
    on "$host" nft -f - <<END
table ip lab {
    map ports { type inet_service : inet_service; }
    chain arriving { type nat hook prerouting priority -100; meta l4proto tcp redirect to :tcp dport map @ports; }
    chain local { type nat hook output priority -100; ip daddr $(address "$host") meta l4proto tcp redirect to :tcp dport map @ports; }
    chain faults { type filter hook input priority 0; }
}
END
}

# Saves the hosts' log files, and ends everything on them.
remove_hosts() {
    local host
    for host in "${hosts[@]}"; do
        cp -r "/proc/$(<"$state/hosts/$host")/root/var/log" "$logs/$host"
        kill -KILL "$(<"$state/hosts/$host")"
        remove_groups "$host"
    done
}

# Lists the hosts of the mesh in the file "nodes": name, address, and a process in its namespaces.
create_hosts() {
    local host
    mkdir -p "$state"/{hosts,pid,port,version,env,disabled,releases,data,flags,load,background,home}
    write_hosts_file >"$state/etc-hosts"
    ip link set lo up
    ip link add name "br-$application" type bridge
    ip address add "$network.1/24" dev "br-$application"
    ip link set dev "br-$application" up
    for host in "${hosts[@]}"; do create_host "$host"; done
    for host in "${mesh_hosts[@]}"; do
        echo "$host $(address "$host") $(<"$state/hosts/$host")" >>"$state/nodes"
    done
}
