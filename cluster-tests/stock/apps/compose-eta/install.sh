#!/bin/bash
# shellcheck disable=SC2154 # sourced by ../../install
debian debootstrap mariadb-server nats-server python3 runc webp
need node
need npm
packages=(meilisearch=1.5.1 minio-server=2025.01.20.14.49.07 traefik=3.7.1)
once eta "${packages[*]}" conda "${packages[@]}"
CI_TOOLS=${tools%/*} "$stock/../containers/systems/eta/image" >/dev/null
