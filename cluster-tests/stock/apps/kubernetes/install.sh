#!/bin/bash
# shellcheck disable=SC2154 # sourced by ../../install
debian debootstrap mariadb-server php-fpm php-mysql runc wordpress
CI_TOOLS=${tools%/*} "$stock/../containers/image" >/dev/null
CI_TOOLS=${tools%/*} "$stock/../platforms/prepare" >/dev/null
