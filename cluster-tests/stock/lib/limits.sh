#!/bin/bash
# shellcheck disable=SC2154 # the settings come from ../lab, and the tables from an application's app.sh
# The verbs that limit CPU time. They give a host a control group, with one below it for each instance. README.md describes them.

cgroups=/sys/fs/cgroup
# The first has the CPU controller. In version 1, only the second has figures of pressure.
hierarchies=("$cgroups")
if [ ! -e "$cgroups/cgroup.controllers" ]; then
    hierarchies=("$cgroups/cpu")
    [ ! -d "$cgroups/unified" ] || hierarchies+=("$cgroups/unified")
fi

# group_of HOST|INSTANCE
group_of() {
    address "$1" >/dev/null
    if [ -n "${host_of[$1]-}" ]; then
        echo "$(group_of "${host_of[$1]}")/$1"
    else
        echo "/$(basename "${state%/*}")-$1"
    fi
}

# enter_group GROUP PID...: some of the processes may have ended already.
enter_group() {
    local hierarchy pid
    for hierarchy in "${hierarchies[@]}"; do
        mkdir -p "$hierarchy$1"
        if [ "$hierarchy" = "$cgroups" ]; then echo +cpu | tee "$cgroups/cgroup.subtree_control" >"$cgroups${1%/*}/cgroup.subtree_control"; fi
        for pid in "${@:2}"; do echo "$pid" >"$hierarchy$1/cgroup.procs" || gone "$pid"; done
    done
}

confine() {
    local name pids source directory type options
    if [ ! -e "$state/hosts/$1.confined" ]; then
        while read -r source directory type options _; do
            [[ $directory == "$cgroups"* ]] || continue
            on "$1" mkdir -p "$directory"
            on "$1" mount -t "$type" -o "${options/#ro,/rw,}" "$source" "$directory"
        done </proc/self/mounts
        touch "$state/hosts/$1.confined"
        enter_group "$(group_of "gossamer-$1")"
        if ! "$rehearsal"; then
            stop_instance "gossamer-$1"
            start_instance "gossamer-$1"
        fi
    fi
    for name in "${instances[@]}"; do
        if [ "${host_of[$name]}" = "$1" ] && running "$name"; then
            mapfile -t pids < <(descendants "$(<"$state/pid/$name")")
            enter_group "$(group_of "$name")" "${pids[@]}"
        fi
    done
}

limit_cpu() {
    local directory quota=$(($2 * 1000))
    directory=${hierarchies[0]}$(group_of "$1")
    [ -d "$directory" ] || fail "confine the host of $1 first"
    took_effect
    if [ -e "$directory/cpu.max" ]; then
        echo "${quota/#0/max} 100000" >"$directory/cpu.max"
    else
        echo "${quota/#0/-1}" >"$directory/cpu.cfs_quota_us"
    fi
}

# spin GROUP HOST: the loop ends by itself after ten minutes.
spin() {
    enter_group "$1" "$BASHPID"
    on "$2" timeout 600 sh -c 'while :; do :; done'
}

burn_cpu() {
    local group
    group=$(group_of "$1")
    [ -d "${hierarchies[0]}$group" ] || fail "confine the host of $1 first"
    [ -n "${host_of[$1]-}" ] || group+=/batch-$(find "$state/background" -type f | wc -l)
    background spin "$group" "${host_of[$1]-$1}"
}

# remove_groups HOST: waits until its processes have ended.
remove_groups() {
    local hierarchy
    [ -e "$state/hosts/$1.confined" ] || return 0
    for hierarchy in "${hierarchies[@]}"; do
        await 20 "the processes of $1 to end" find "$hierarchy$(group_of "$1")" -depth -type d -delete
    done
}
