#!/bin/bash
# shellcheck disable=SC2034,SC2154 # shared with ../../lib
# Keycloak behind Traefik, with PostgreSQL. Both send spans through their built-in tracing.

database=keycloak
daemon_user=daemon
front=traefik
add_hosts login-1 login-2 login-3
program postgres login-3 5432
program keycloak login-2 8080
program traefik login-1 80
target=http://$(address traefik)/realms/shop

configure() {
    start postgres
    create_database keycloak
    on login-2 cp -r "$tools/keycloak" /usr/local/keycloak
    # A cheap password hash leaves the processors to the other hosts.
    write login-2 /usr/local/keycloak/data/import/shop.json <<END
{"realm": "shop", "enabled": true, "sslRequired": "none", "eventsEnabled": true,
 "passwordPolicy": "hashAlgorithm(pbkdf2-sha256) and hashIterations(1)",
 "clients": [{"clientId": "web", "publicClient": true, "directAccessGrantsEnabled": true, "redirectUris": ["http://shop.test/"]}],
 "users": [{"username": "user", "enabled": true, "email": "user@shop.test", "firstName": "Test", "lastName": "User",
            "credentials": [{"type": "password", "value": "user"}]}]}
END
    write login-2 /usr/local/keycloak/conf/keycloak.conf <<END
db-url=jdbc:postgresql://postgres/keycloak
db-username=app
db-password=app
cache=local
http-enabled=true
hostname-strict=false
log=console,file
log-file=/var/log/keycloak/keycloak.log
tracing-endpoint=http://127.0.0.1:14318
tracing-protocol=http/protobuf
END
    on login-2 mkdir /var/log/keycloak
    on login-2 chown -R www-data /usr/local/keycloak /var/log/keycloak
    write login-1 /etc/traefik/traefik.yml <<END
global: {checkNewVersion: false}
entryPoints: {web: {address: ":80"}}
providers: {file: {filename: /etc/traefik/routes.yml}}
log: {filePath: /var/log/traefik/traefik.log}
accessLog: {filePath: /var/log/traefik/access.log}
tracing: {otlp: {http: {endpoint: "http://127.0.0.1:14318/v1/traces"}}}
END
    write login-1 /etc/traefik/routes.yml <<END
http:
  routers: {login: {rule: 'PathPrefix("/")', service: login}}
  services: {login: {loadBalancer: {servers: [{url: "http://$(address keycloak):8080"}]}}}
END
}

run_keycloak() {
    spawn keycloak JAVA_HOME="$java_home" JAVA_OPTS_APPEND=-XX:TieredStopAtLevel=1 \
        setpriv --reuid www-data --regid www-data --clear-groups /usr/local/keycloak/bin/kc.sh start --optimized --import-realm
}

run_traefik() { spawn traefik "$tools/traefik/bin/traefik"; }

prepare() { await 300 Keycloak curl -sf -m 20 --noproxy '*' -o /dev/null "$target"; }

start_load() {
    local oidc=$target/protocol/openid-connect
    stream users 4 "header Content-Type: application/x-www-form-urlencoded" \
        "request 55 POST $oidc/token grant_type=password&client_id=web&username=user&password=user" \
        "request 25 GET $oidc/certs" "request 20 GET $target/.well-known/openid-configuration"
}
