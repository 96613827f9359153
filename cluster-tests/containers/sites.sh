# shellcheck shell=bash disable=SC2034,SC2154 # shared with ../stock/lib and the platform's file
# What the applications compose and kubernetes share. These functions replace those of ../stock/lib.

# shellcheck source=/dev/null
. "$stock/../containers/private-hosts.sh"
system=blog manifest=$containers/$application.yaml
[[ $application != *-* ]] || system=${application#*-} manifest=$containers/systems/$system/${application%-*}.yaml
sources=$containers/systems/$system
# The last site is never broken.
mapfile -t sites < <(seq -f "$system%g" $((together + 1)))

port() { echo $((30000 + ${site#"$system"})); }
page() { echo "http://10.77.0.1:$(port)/wp-links-opml.php"; }
serves() { [[ $(curl -fs -m 5 "$(page)") == *'Links for Blog'* ]]; }
load_images() { load_image blog:1 "$("$containers/image")"; }
start_users() { stream "$site" 2 "request 1 GET $(page)"; }
start_site() { apply; }
fails() { ! serves; }
site_file() { echo "$work/node-1/root/srv/$site.yaml"; }
write_site() { sed "s/\bSITE\b/$site/g; s/\bPORT\b/$(port)/g" "$manifest" >"$(site_file)"; }

change() {
    local text
    text=$(<"$(site_file)")
    [[ $text == *"$1"* ]] || fail "${manifest##*/} does not contain '$1'"
    printf '%s\n' "${text/"$1"/"$2"}" >"$(site_file)"
}

restore() {
    write_site
    apply
    await 120 "$site to serve again" serves
}

start_mesh() {
    local job jobs=()
    for site in "${sites[@]}"; do
        write_site && start_site &
        jobs+=($!)
    done
    for job in "${jobs[@]}"; do wait "$job"; done
    for site in "${sites[@]}"; do await 180 "$site to serve" serves; done
    "$rehearsal" || install_gossamer
}

start_load() {
    for site in "${sites[@]}"; do start_users; done
}
