#!/bin/bash
# shellcheck disable=SC2154 # the settings come from ../lab, and the tables from an application's app.sh
# The servers that carry no instrumentation.

run_postgres() {
    local bin data=$state/data/postgres as=(setpriv --reuid postgres --regid postgres --clear-groups)
    bin=$(printf '%s\n' /usr/lib/postgresql/*/bin | sort -V | tail -n 1)
    if [ ! -d "$data" ]; then
        # A volume of its own, which a scenario can fill.
        mkdir "$data"
        on "${host_of[postgres]}" mount -t tmpfs -o "size=256m,mode=700,uid=$(id -u postgres)" tmpfs "$data"
        on "${host_of[postgres]}" "${as[@]}" env -i "$bin/initdb" --no-sync -E UTF8 -A trust -D "$data" >/dev/null
        printf '%s\n' 'host all postgres all trust' 'host all all all md5' |
            on "${host_of[postgres]}" tee "$data/pg_hba.conf" >/dev/null
    fi
    if [ "$daemon_user" != root ]; then
        # The log file and its format are those of Debian's package.
        on "${host_of[postgres]}" install -d -o postgres -g adm -m 2750 /var/log/postgresql
        as+=(sh -c 'exec "$@" -c "log_line_prefix=%m [%p] %q%u@%d " 2>>/var/log/postgresql/postgresql-main.log' -)
    fi
    spawn postgres "${as[@]}" "$bin/postgres" -D "$data" -c listen_addresses='*' -c unix_socket_directories= \
        -c shared_buffers=16MB -c password_encryption=md5 -c dynamic_shared_memory_type=mmap -c jit=off
}

create_database() {
    await 30 PostgreSQL pg_isready -q -h "$(address postgres)"
    sql "CREATE ROLE app LOGIN PASSWORD 'app'" postgres 2>/dev/null || true
    sql "CREATE DATABASE $1 OWNER app" postgres
    [ -e "$stock/apps/$application/schema.sql" ] || return 0
    sql "SET ROLE app; $(<"$stock/apps/$application/schema.sql")" "$1" >/dev/null
}

run_redis() { spawn redis redis-server --protected-mode no --save '' --dir "$state/data"; }

run_rabbitmq() {
    local data=$state/data/rabbitmq
    mkdir -p "$data"
    echo 'loopback_users = none' >"$data/rabbitmq.conf"
    echo '[].' >"$data/plugins"
    spawn rabbitmq RABBITMQ_CONFIG_FILE="$data/rabbitmq.conf" RABBITMQ_ENABLED_PLUGINS_FILE="$data/plugins" \
        RABBITMQ_MNESIA_BASE="$data" RABBITMQ_LOG_BASE="$data" RABBITMQ_LOGS=- RABBITMQ_NODENAME=rabbit@localhost \
        RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS='+S 1:1 +sbwt none +sbwtdcpu none +sbwtdio none' \
        /usr/lib/rabbitmq/bin/rabbitmq-server
}

# nginx_config NAME: wraps the http block on standard input.
nginx_config() {
    local kind
    echo "daemon off; pid $state/data/$1.pid; error_log stderr; events { worker_connections 4096; }"
    echo "http { access_log off;"
    for kind in client_body proxy fastcgi uwsgi scgi; do echo "${kind}_temp_path $state/data/$1-$kind;"; done
    cat
    echo "}"
}

# Port 80 leads to the entry service, and each balanced service has a port that leads to its replicas.
write_nginx_config() {
    local service name
    {
        echo "proxy_http_version 1.1; proxy_connect_timeout 1s; proxy_read_timeout 15s;"
        echo "server { listen 80; location / { proxy_pass http://$(address "$entry"):${port_of[$entry]};"
        echo "proxy_set_header Host www.$database.test; proxy_set_header X-Forwarded-For \$proxy_add_x_forwarded_for; } }"
        for service in "${!balanced[@]}"; do
            echo "upstream $service {"
            for name in $(resolve "$service"); do echo "server $(address "$name"):${port_of[$name]};"; done
            echo "}"
            echo "server { listen ${balanced[$service]};"
            echo "location / { proxy_pass http://$service; proxy_set_header Host \$http_host; } }"
        done
    } | nginx_config nginx >"$state/data/nginx.conf"
}

run_nginx() {
    write_nginx_config
    spawn nginx nginx -e stderr -c "$state/data/nginx.conf"
}

reload_nginx() {
    write_nginx_config
    signal HUP nginx
}

new_key=(-newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc)

# The daemons and the load generator trust this certificate authority.
create_authority() {
    openssl req -x509 "${new_key[@]}" -subj /CN=lab -days 365 -keyout "$state/ca.key" -out "$state/ca.pem"
    "$java_home/bin/keytool" -importcert -noprompt -file "$state/ca.pem" -storetype JKS -keystore "$state/ca.jks" -storepass unused
}

# certificate HOST NAME[,NAME...] DAYS: installs /etc/ssl/site.pem and its key.
certificate() {
    local first=${2%%,*}
    on "$1" openssl req "${new_key[@]}" -subj "/CN=${first#*:}" -addext "subjectAltName=$2" -keyout /etc/ssl/site.key |
        openssl x509 -req -CA "$state/ca.pem" -CAkey "$state/ca.key" -days "$3" -copy_extensions copy |
        write "$1" /etc/ssl/site.pem
}
