# shellcheck shell=bash
# Grafana's TraceQL grammar, against which TraceQlSyntaxIT checks the parser.
[ -s "$CI_TOOLS/traceql/node_modules/.package-lock.json" ] ||
    npm install --prefix "$CI_TOOLS/traceql" --ignore-scripts --no-audit --no-fund @grafana/lezer-traceql@1.0.0 @lezer/lr@1.4.2
