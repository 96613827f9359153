#!/bin/bash
# shellcheck disable=SC2154 # the settings come from ../lab, and the tables from an application's app.sh
# Starts and stops instances. An application's app.sh provides source_file, build, run_service and prepare.

first_version=1.0.0
# A deploy starts the new process this far from the old one's port, and then redirects new connections to it.
port_offset=1000

# resolve NAME: prints that instance, or the replicas of that service that are in use.
resolve() {
    local name found=
    for name in "${instances[@]}"; do
        if [ "$name" = "$1" ] || { [[ $name == "$1"-[a-z] ]] && [ ! -e "$state/disabled/$name" ]; }; then
            echo "$name"
            found=yes
        fi
    done
    [ -n "$found" ] || fail "unknown service or instance '$1'; known: ${instances[*]}"
}

# each FUNCTION NAME...: calls it for every instance.
each() {
    local name names one
    for name in "${@:2}"; do
        names=$(resolve "$name")
        for one in $names; do "$1" "$one"; done
    done
}

current_port() { cat "$state/port/$1" 2>/dev/null || echo "${port_of[$1]}"; }
current_version() { cat "$state/version/$1" 2>/dev/null || echo "$first_version"; }

launch() {
    local name=$1 service=${service_of[$1]} version environment=production declared extra=()
    case $name in
        gossamer-*) run_gossamer "${host_of[$name]}" ;;
        calls-*) run_observer "${host_of[$name]}" ;;
        *-staging) environment=staging ;;&
        *)
            if [ -z "$service" ]; then
                "run_$name"
                return
            fi
            version=$(current_version "$name")
            read -ra declared <<<"${env_of[$name]}"
            [ ! -e "$state/env/$name" ] || mapfile -t extra <"$state/env/$name"
            run_service "$name" "$state/releases/$service-$version" \
                OTEL_SERVICE_NAME="$service" OTEL_EXPORTER_OTLP_PROTOCOL=http/protobuf \
                OTEL_EXPORTER_OTLP_ENDPOINT=http://127.0.0.1:14318 \
                OTEL_RESOURCE_ATTRIBUTES="service.version=$version,deployment.environment.name=$environment${more_attributes-}" \
                PORT="$(current_port "$name")" FLAGS="$state/flags" "${declared[@]}" "${extra[@]}"
            ;;
    esac
}

ready() {
    running "$1" || fail "$1 ended while it was starting; see $logs/$1.log"
    if [[ ${port_of[$1]} == /* ]]; then
        grep -q " ${port_of[$1]}$" "/proc/$(<"$state/hosts/${host_of[$1]}")/net/unix"
    elif [ "${port_of[$1]}" != - ]; then
        listening "${host_of[$1]}" "$(current_port "$1")"
    fi
}

# All the hosts share this machine's processors, so a service starts at a low priority to leave the others undisturbed.
start_instance() {
    local pid threads
    if running "$1"; then return; fi
    if [ -z "${service_of[$1]}" ]; then
        launch "$1"
        await 400 "$1 to listen" ready "$1"
        return
    fi
    (
        renice --priority "$(($(nice) + 8))" -p "$BASHPID" >/dev/null
        launch "$1"
    )
    await 400 "$1 to listen" ready "$1"
    if [[ ${env_of[$1]} != *PROTOCOL=grpc* ]]; then
        on "${host_of[$1]}" curl -s -m 30 --noproxy '*' -o /dev/null "http://127.0.0.1:$(current_port "$1")/healthz" || true
    fi
    for pid in $(descendants "$(<"$state/pid/$1")"); do
        threads=("/proc/$pid/task"/*)
        renice --priority "$(nice)" -p "${threads[@]##*/}" >/dev/null 2>&1 || true
    done
}

# end_process SIGNAL PID: asks the program below PID to end, and kills it after 15 s.
end_process() {
    local child until=$((SECONDS + 15))
    signal_tree CONT "$2"
    child=$(pgrep -P "$2") || return 0
    kill "-$1" "$child" 2>/dev/null || true
    while alive "$2" && [ "$SECONDS" -lt "$until" ]; do sleep 0.1; done
    signal_tree KILL "$2"
}

stop_instance() {
    running "$1" || return 0
    # PostgreSQL takes SIGTERM to mean "wait for every client".
    end_process "$([ "$1" = postgres ] && echo INT || echo TERM)" "$(<"$state/pid/$1")"
    rm "$state/pid/$1"
}

kill_instance() {
    local pid
    running "$1" || return 0
    pid=$(<"$state/pid/$1")
    signal_tree KILL "$pid"
    await 10 "$1 to end" gone "$pid"
    rm "$state/pid/$1"
}

freeze_instance() { signal_tree STOP "$(<"$state/pid/$1")"; }
thaw_instance() { signal_tree CONT "$(<"$state/pid/$1")"; }

# replace_instance NAME VERSION [VARIABLE=VALUE...]: if the new process does not start, the old one stays.
replace_instance() {
    local name=$1 port=${port_of[$1]} next old='' kind
    [ -n "${service_of[$name]}" ] || fail "$name is not a service, so it cannot be deployed"
    [ -e "$state/releases/${service_of[$name]}-$2/built" ] || release "${service_of[$name]}" "$2"
    if running "$name"; then old=$(<"$state/pid/$name"); fi
    next=$port
    [ "$(current_port "$name")" != "$port" ] || next=$((port + port_offset))
    for kind in pid env version port; do
        rm -f "$state/$kind/$name.old"
        [ ! -e "$state/$kind/$name" ] || mv "$state/$kind/$name"{,.old}
    done
    echo "$2" >"$state/version/$name"
    echo "$next" >"$state/port/$name"
    [ $# -lt 3 ] || printf '%s\n' "${@:3}" >"$state/env/$name"
    if ! (start_instance "$name"); then
        kill_instance "$name"
        for kind in pid env version port; do
            rm -f "$state/$kind/$name"
            [ ! -e "$state/$kind/$name.old" ] || mv "$state/$kind/$name"{.old,}
        done
        fail "version $2 of $name did not start"
    fi
    if [ "$next" = "$port" ]; then
        on "${host_of[$name]}" nft delete element ip lab ports "{ $port }"
    else
        on "${host_of[$name]}" nft add element ip lab ports "{ $port : $next }"
    fi
    took_effect
    [ -z "$old" ] || end_process TERM "$old"
}

# An application of packages replaces these steps, which run before and after its programs start.
configure() { :; }
prepare() { :; }

start_application() {
    local name
    for name in "${!spare[@]}"; do touch "$state/disabled/$name"; done
    configure
    for name in "${instances[@]}"; do
        [ -n "${service_of[$name]}" ] || start_instance "$name"
    done
    prepare
    for name in "${instances[@]}"; do
        if [ -n "${service_of[$name]}" ] && [ ! -e "$state/disabled/$name" ]; then
            [ -e "$state/releases/${service_of[$name]}-$first_version/built" ] || release "${service_of[$name]}" "$first_version"
            start_instance "$name"
        fi
    done
}

# stream NAME RATE LINE...: writes a file for the load generator, which reads it five times a second.
stream() {
    printf '%s\n' "rate $2" "${@:3}" >"$state/load.$BASHPID"
    mv "$state/load.$BASHPID" "$state/load/$1"
}
