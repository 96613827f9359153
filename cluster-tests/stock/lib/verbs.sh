#!/bin/bash
# shellcheck disable=SC2154 # the settings come from ../lab, and the tables from an application's app.sh
# The verbs of scenarios. README.md describes them.

# The runner may read the mark while a background step writes it. Scenarios that run at once each have their own, by $played_on.
mark() {
    local new=$state/mark.$BASHPID
    date +%s%3N >"$new" && mv "$new" "$state/mark${played_on-}"
}
took_effect() { [ -e "$state/mark${played_on-}" ] || mark; }

start() { each start_instance "$@"; }
stop() { took_effect && each stop_instance "$@"; }
crash() { took_effect && each kill_instance "$@"; }
freeze() { took_effect && each freeze_instance "$@"; }
thaw() { each thaw_instance "$@"; }

signal() {
    local name names
    names=$(resolve "$2")
    for name in $names; do kill "-$1" "$(pgrep -P "$(<"$state/pid/$name")")"; done
}

supervise() {
    local name names
    names=$(resolve "$1")
    while :; do
        for name in $names; do
            if ! running "$name"; then
                sleep "$2"
                launch "$name"
            fi
        done
        sleep 0.5
    done
}

release() {
    local service=$1 directory=$state/releases/$1-$2 file text
    file=$(source_file "$service")
    [ -r "$stock/apps/$application/$file" ] || fail "unknown service '$service'"
    [ "$2" != "$first_version" ] || [ $# = 2 ] || fail "$first_version is the healthy version; choose another"
    [ $(($# % 2)) = 0 ] || fail "release takes pairs of old and new text"
    text=$(<"$stock/apps/$application/$file")
    shift 2
    while [ $# -gt 0 ]; do
        [[ $text == *"$1"* ]] || fail "$file does not contain: $1"
        text=${text/"$1"/"$2"}
        shift 2
    done
    mkdir -p "$directory"
    rm -f "$directory/built"
    printf '%s\n' "$text" >"$directory/$file"
    build "$directory" "$file"
    touch "$directory/built"
}

deploy() {
    local name names
    names=$(resolve "$1")
    for name in $names; do replace_instance "$name" "${@:2}"; done
}

rollback() { deploy "$1" "$first_version"; }

scale() {
    local name count=0
    [ -n "${balanced[$1]-}" ] || fail "only ${!balanced[*]} has replicas"
    [[ $2 == [1-3] ]] || fail "$1 can have 1 to 3 replicas"
    for name in "${instances[@]}"; do
        [[ $name == "$1"-[a-z] ]] || continue
        count=$((count + 1))
        if [ "$count" -le "$2" ] && [ -e "$state/disabled/$name" ]; then
            start_instance "$name"
            rm "$state/disabled/$name"
            took_effect
            reload_nginx
        elif [ "$count" -gt "$2" ] && [ ! -e "$state/disabled/$name" ]; then
            touch "$state/disabled/$name"
            took_effect
            reload_nginx
            sleep 2
            stop_instance "$name"
        fi
    done
}

load() {
    local lines name=${2-users}
    [ -e "$state/load/$name" ] || fail "unknown stream of requests '$name'"
    took_effect
    mapfile -t -s 1 lines <"$state/load/$name"
    stream "$name" "$1" "${lines[@]}"
}

client() {
    local name=$1 rate=$2 method=$3 path lines=()
    for path in "${@:4}"; do lines+=("request 1 $method http://$(address "$front")$path"); done
    took_effect
    stream "$name" "$rate" "header User-Agent: $name/1.0" "header X-Forwarded-For: 203.0.113.77" "${lines[@]}"
}

flag() {
    took_effect
    echo "$2" >"$state/flag.$BASHPID"
    mv "$state/flag.$BASHPID" "$state/flags/$1"
}

sql() {
    took_effect
    psql -XqAt -v ON_ERROR_STOP=1 -h "$(address postgres)" -U postgres -d "${2-$database}" -c "$1"
}

redis() {
    took_effect
    redis-cli -h "$(address redis)" "$@"
}

mysql() {
    took_effect
    on "${host_of[mariadb]}" mariadb -e "$1" "${2-$database}"
}

edit() {
    local text
    text=$(on "$1" cat "$2")
    [[ $text == *"$3"* ]] || fail "$2 does not contain: $3"
    printf '%s\n' "${text/"$3"/"$4"}" | on "$1" tee "$2" >/dev/null
}

job() {
    write "$1" "/usr/local/bin/$2" <<<"$3"
    on "$1" chmod +x "/usr/local/bin/$2"
    took_effect
    background on "$1" setpriv --reuid backup --regid backup --clear-groups "$2"
}

firewall() {
    took_effect
    on "$1" nft add rule ip lab faults "${@:2}"
}

firewall_clear() { on "$1" nft flush chain ip lab faults; }

power_off() {
    local name
    address "$1" >/dev/null
    took_effect
    ip link set dev "$1" nomaster
    for name in "${instances[@]}"; do
        [ "${host_of[$name]}" != "$1" ] || kill_instance "$name"
    done
}

power_on() {
    local name
    ip link set dev "$1" master "br-$application"
    for name in "${instances[@]}"; do
        if [ "${host_of[$name]}" = "$1" ] && [ ! -e "$state/disabled/$name" ]; then start_instance "$name"; fi
    done
}

background() {
    "$@" </dev/null >>"$logs/background.log" 2>&1 &
    touch "$state/background/${played_on-}-$!"
}

# The runner calls this before a scenario's heal step.
end_background() {
    local file
    for file in "$state/background/${played_on-}"-*; do
        [ -e "$file" ] || continue
        signal_tree KILL "${file##*-}"
        rm "$file"
    done
}
