#!/bin/bash
# shellcheck disable=SC2154 # the settings come from ../lab
# The application's mesh: one daemon on each host, with a webhook receiver and default timings.

# A copy of the distribution, which any user can read.
gossamer_command() { echo "setpriv --reuid $daemon_user --regid $daemon_user --groups adm $state/gossamer/bin/gossamer"; }

# cli HOST ARGUMENT...: runs the gossamer command there.
cli() {
    # shellcheck disable=SC2046 # a command with its arguments
    on "$1" env -i PATH="$base_path" LANG=C.UTF-8 JAVA_HOME="$java_home" HOME="$state/mesh" GOSSAMER_CDS=off \
        GOSSAMER_CONFIG="$state/mesh/$1.yaml" $(gossamer_command) "${@:2}"
}

run_gossamer() {
    local files="-Djavax.net.ssl.trustStore=$state/ca.jks -Dgossamer.evidence.file=$state/mesh/$1.evidence" group=()
    [ ! -e "$state/hosts/$1.confined" ] || group=(GOSSAMER_HOST__CGROUP="$(group_of "$1")")
    # shellcheck disable=SC2046 # a command with its arguments
    spawn "gossamer-$1" JAVA_HOME="$java_home" GOSSAMER_CDS=off GOSSAMER_CONFIG="$state/mesh/$1.yaml" "${group[@]}" \
        GOSSAMER_JAVA_OPTS="-XX:TieredStopAtLevel=1 -Dos.version=6.8.0 $files" $(gossamer_command) agent
}

has_observer() { grep -q calls-helper "$state/gossamer/bin/gossamer"; }

# As its service would run it. It reads only the packets of its host's network namespace.
run_observer() {
    has_observer || return 0
    on "$1" install -d -o nobody -g "$daemon_user" -m 2750 /run/gossamer-calls
    spawn "calls-$1" JAVA_HOME="$java_home" setpriv --reuid nobody --regid nogroup --clear-groups --inh-caps +net_raw --ambient-caps +net_raw \
        "$state/gossamer/bin/gossamer" calls-helper --directory /run/gossamer-calls --exclude-ports 7401,7403,7404,7405,14318
}

add_receiver() {
    echo "alerting: {receivers: [{name: ops, type: webhook, url: '$webhook'}]}" | cli "${hosts[0]}" config apply -
}

# On a busy machine, the command may time out and still take effect.
has_target() { cli "${hosts[0]}" targets add "$target" --name front-page || [[ $(cli "${hosts[0]}" targets) == *front-page* ]]; }
add_target() { "$rehearsal" || [ -z "$target" ] || await 120 "the mesh to accept its target" has_target; }

start_mesh() {
    local host join=()
    create_authority
    if "$rehearsal"; then return; fi
    cp -r "${gossamer%/bin/gossamer}" "$state/gossamer"
    mkdir "$state/mesh"
    head -c 32 /dev/urandom | base64 >"$state/mesh/secret"
    chown -R "$daemon_user" "$state/mesh"
    for host in "${mesh_hosts[@]}"; do
        # The recording proxy forwards from the same host, without a token.
        cli "$host" init --config "$state/mesh/$host.yaml" --data-dir "$state/mesh/$host" --cluster "$application" \
            --secret-file "$state/mesh/secret" --advertise "$(address "$host")" --set api.anonymous_ingest=local \
            "${init_options[@]}" "${join[@]}" >/dev/null
        if has_observer; then start "calls-$host"; fi
        start "gossamer-$host"
        join=(--join "$(address "${hosts[0]}")")
    done
    await 120 "the mesh to accept its receiver" add_receiver
}

# diagnose NAME: saves what the mesh says now, with the figures behind its briefing. A fault may have taken the first host.
diagnose() {
    local host
    if "$rehearsal"; then return; fi
    mkdir -p "$logs/../briefings"
    for host in "${mesh_hosts[@]}"; do
        if cli "$host" diagnose --why -o json >"$logs/../briefings/$1.json"; then return; fi
    done
}
