# shellcheck shell=bash
# The official MCP client and an OpenAPI validator, for ApiClientsIT.
[ -s "$CI_TOOLS/api-clients/node_modules/.package-lock.json" ] ||
    npm install --prefix "$CI_TOOLS/api-clients" --ignore-scripts --no-audit --no-fund \
        @modelcontextprotocol/sdk@1.32.3 @seriousme/openapi-schema-validator@2.12.0 ajv@8.21.0 ajv-formats@3.0.1
# An old protoc, for DebianProtocIT.
apt_install protobuf-compiler libprotobuf-dev
