# shellcheck shell=bash disable=SC2154 # shared with ../sites.sh
# Verbs for a system whose requests go through customers.py.

# start_customers [ARGUMENT...]: the process ends with the lab's namespaces.
start_customers() {
    PYTHONPATH=$containers/common setsid -f /usr/bin/python3 -B "$sources/journeys.py" "$@" >>"$logs/customers.log" 2>&1
}

journey() { echo "http://127.0.0.1:8700/$(port)/$1"; }
# ends JOURNEY STATUS
ends() { [ "$(curl -s -m 15 -o /dev/null -w '%{http_code}' "$(journey "$1")")" = "$2" ]; }
sometimes() { await 60 "$1 to end with $2" ends "$@"; }
# takes JOURNEY SECONDS: succeeds if one journey takes at least that long, however it ends.
takes() { curl -s -m 15 -o /dev/null -w '%{time_total}' "$(journey "$1")" | awk -v least="$2" '{ exit $1 < least }'; }
recovers() { await 150 "$site to serve again" serves; }

# patched FILE OLD NEW: prints a file of the application with the first occurrence of a text replaced.
patched() {
    local text
    text=$(<"$sources/app/$1")
    [[ $text == *"$2"* ]] || fail "$1 does not contain '$2'"
    printf '%s\n' "${text/"$2"/"$3"}"
}
