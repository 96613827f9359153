#!/bin/bash
# shellcheck disable=SC2034,SC2154 # shared with ../../lib
# A bookshop on Debian's nginx, Gunicorn, Celery, RQ and Redis. Its database and its payment provider are outside the mesh.

database=bookshop
daemon_user=daemon
# The daemon finds every other log by itself.
init_options=(--set 'host.logs.files=[{path: /var/log/rq/*.log}]')
add_hosts web-1 web-2 jobs-3
add_outside_hosts managed-4 outside-5
program postgres managed-4 5432
program dnsmasq managed-4 53
program provider outside-5 443
program redis jobs-3 6379
program celery jobs-3 -
program rq jobs-3 -
program gunicorn-a web-1 8000
program gunicorn-b web-2 8000
program nginx web-1 443
target=https://$(address nginx)/
code=/srv/bookshop
as_shop=(setpriv --reuid www-data --regid www-data --clear-groups env -C "$code" REQUESTS_CA_BUNDLE="$state/ca.pem")

configure() {
    local host
    certificate web-1 "IP:$(address nginx)" 90
    certificate outside-5 DNS:api.payments.test 90
    write outside-5 /srv/provider.py <"$stock/apps/workers/provider.py"
    start postgres
    create_database bookshop
    for host in "${mesh_hosts[@]}"; do
        write "$host" /etc/resolv.conf <<<"nameserver $(address dnsmasq)"
        ship "$host"
    done
    for host in web-1 web-2; do on $host install -d -o www-data -g adm -m 2750 /var/log/gunicorn; done
    on jobs-3 install -d -o www-data -g adm -m 2750 /var/log/celery /var/log/rq
    on jobs-3 install -d -o redis -g adm -m 2750 /var/log/redis
    on web-1 mkdir /var/log/nginx
    write web-1 /srv/static/robots.txt <<<'User-agent: *'
    write web-1 /etc/nginx/sites-enabled/default <<END
limit_req_zone \$binary_remote_addr zone=clients:1m rate=3r/s;
upstream bookshop {
    server $(address gunicorn-a):8000;
    server $(address gunicorn-b):8000;
}
server {
    listen 80 default_server;
    listen 443 ssl default_server;
    ssl_certificate /etc/ssl/site.pem;
    ssl_certificate_key /etc/ssl/site.key;
    set_real_ip_from $network.1;
    real_ip_header X-Forwarded-For;
    limit_req zone=clients burst=10 nodelay;
    location /robots.txt { root /srv/static; }
    location / {
        include proxy_params;
        proxy_pass http://bookshop;
    }
}
END
}

# ship HOST [FILE OLD NEW]: installs the healthy code, with one text replaced. Running programs keep the code that they have.
ship() {
    local file
    for file in bookshop.py tasks.py reviews.py; do write "$1" "$code/$file" <"$stock/apps/workers/$file"; done
    [ $# = 1 ] || edit "$1" "$code/$2" "$3" "$4"
}

# reload_site [OLD NEW]: ships bookshop.py to both web hosts, and has Gunicorn load it without a restart.
reload_site() {
    local host
    for host in web-1 web-2; do ship $host ${1+bookshop.py} "$@"; done
    took_effect
    signal HUP gunicorn
}

run_dnsmasq() {
    spawn dnsmasq dnsmasq -k --no-resolv --no-hosts --local=/test/ --log-facility=- \
        "--host-record=db.cloud.test,$(address postgres)" "--host-record=api.payments.test,$(address provider)"
}
run_provider() { spawn provider /usr/bin/python3 /srv/provider.py; }
run_redis() {
    spawn redis setpriv --reuid redis --regid redis --clear-groups \
        redis-server --protected-mode no --save '' --dir /var/lib/redis --logfile /var/log/redis/redis-server.log
}
run_celery() { spawn celery "${as_shop[@]}" celery -A tasks worker --concurrency 3 --loglevel INFO --logfile /var/log/celery/worker.log; }
run_rq() { spawn rq "${as_shop[@]}" sh -c 'exec rq worker --url redis://redis/1 >>/var/log/rq/worker.log 2>&1'; }
run_gunicorn() {
    spawn "$1" "${as_shop[@]}" gunicorn --bind :8000 --workers 2 --threads 2 \
        --log-file /var/log/gunicorn/error.log --capture-output bookshop:app
}
run_gunicorn-a() { run_gunicorn gunicorn-a; }
run_gunicorn-b() { run_gunicorn gunicorn-b; }
run_nginx() { spawn nginx nginx -g 'daemon off;'; }

start_load() {
    stream users 4 "request 18 GET $target" "request 43 GET ${target}books/{100}" "request 25 POST ${target}books/{100}/orders" \
        "request 12 POST ${target}books/{100}/reviews" "request 2 GET ${target}books/9{99}0"
}
