# shellcheck shell=bash
cluster-tests/tracing-tools
