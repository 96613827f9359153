#!/bin/bash
# shellcheck disable=SC2154 # sourced by ../../install
debian debootstrap python3 runc
CI_TOOLS=${tools%/*} "$stock/apps/zeta/template" >/dev/null
