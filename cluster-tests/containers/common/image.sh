# shellcheck shell=bash
# What the image scripts of delta, epsilon and eta share. They fill the directory $root from this machine's Debian packages.

export CI_TOOLS=${CI_TOOLS:-$HOME/.cache/gossamer-ci}
here=$(dirname "$(realpath "$0")")

# begin_image NAME: enters a new root, or prints the existing one and exits if its sources are unchanged.
begin_image() {
    root=$CI_TOOLS/$1-image-1 version=$(cat "$here"/{image,../../common/image.sh,app/*.*} | cksum)
    [ "$(cat "$root/ready" 2>/dev/null)" != "$version" ] || exec echo "$root"
    rm -rf "$root"
    mkdir -p "$root"/{app,bin,dev,etc,root,run,tmp}
    cd "$root" || exit
    chmod 1777 tmp
    cp "$here"/app/*.* app
    printf '%s:/bin/sh\n' root:x:0:0::/root app:x:999:999::/tmp >etc/passwd
    printf '%s\n' root:x:0: app:x:999: >etc/group
}

add_shared_libraries() { { ldd "$@" 2>/dev/null || true; } | grep -oP '\s\K/\S+' | sort -u | xargs -r cp -Ln --parents -t .; }

# add_programs FILE...: copies programs with their shared libraries.
add_programs() {
    cp -L --parents -t . "$@"
    add_shared_libraries "$@"
}

# add_libraries PACKAGE...: copies Python and Ruby packages, with the others of those languages that they depend on.
add_libraries() {
    local extensions
    apt-cache depends --recurse --installed --important "$@" | grep -E '^(lib)?(python3|ruby|puma)' | sort -u | xargs dpkg-query -L |
        grep -E '^/usr/(bin|lib|share/rubygems-integration)/' | sort -u >tmp/files
    sed -En 's#(.*)/(.*)\.py$#\1/__pycache__/\2.cpython-311.pyc#p' tmp/files | cat tmp/files - |
        tar -c --no-recursion --ignore-failed-read -T - 2>/dev/null | tar -x
    mapfile -t extensions < <(find usr -type f \( -name '*.so' -o -path 'usr/bin/*' \) -printf '/%p\n')
    add_programs "${extensions[@]}"
    rm tmp/files
}

add_busybox() {
    local name
    cp "$("$here/../../../platforms/prepare" docker)/template/root/bin/busybox" bin
    for name in $(bin/busybox --list); do [ -e "bin/$name" ] || ln -s busybox "bin/$name"; done
}

end_image() {
    echo "$version" >ready
    echo "$root"
}
