# shellcheck shell=bash
# The programs that write and rotate logs in the log tests.
apt_install acl logrotate nginx rsyslog systemd
# Grafana's LogQL grammar, against which LogQlSyntaxIT checks the parser.
[ -s "$CI_TOOLS/logql/node_modules/.package-lock.json" ] ||
    npm install --prefix "$CI_TOOLS/logql" --ignore-scripts --no-audit --no-fund @grafana/lezer-logql@0.4.2 @lezer/lr@1.4.10
