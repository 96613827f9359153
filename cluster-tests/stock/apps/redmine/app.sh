#!/bin/bash
# shellcheck disable=SC2034,SC2154 # shared with ../../lib
# Debian's Redmine, with HAProxy, two instances of Puma, and PostgreSQL.

database=redmine
daemon_user=daemon
front=haproxy
add_hosts tracker-1 tracker-2 tracker-3
program postgres tracker-3 5432
program dnsmasq tracker-3 53
program rsyslog tracker-1 /var/lib/haproxy/dev/log
program puma-a tracker-1 3000
program puma-b tracker-2 3000
program haproxy tracker-1 80
target=http://$(address haproxy)/
as_redmine=(setpriv --reuid www-data --regid www-data --clear-groups env -C /usr/share/redmine RAILS_ENV=production)

configure() {
    local host
    write tracker-3 /etc/dnsmasq.hosts <<<"$(address postgres) db.tracker.test"
    start postgres dnsmasq
    create_database redmine
    for host in tracker-1 tracker-2; do
        write $host /etc/resolv.conf <<<"nameserver $(address dnsmasq)"
        write $host /etc/redmine/default/database.yml <<END
production:
  adapter: postgresql
  host: db.tracker.test
  database: redmine
  username: app
  password: app
END
        write $host /usr/share/redmine/Gemfile.local <<<"gem 'puma'"
        on $host install -d -o www-data -g adm -m 2750 /var/log/redmine/default
        on $host chown www-data /var/lib/redmine/Gemfile.lock
    done
    on tracker-1 "${as_redmine[@]}" SCHEMA=/dev/null bundle exec rake db:migrate >/dev/null
    on tracker-1 "${as_redmine[@]}" bundle exec ruby -r ./config/environment <<'END'
Redmine::DefaultData::Loader.load('en')
Setting.notified_events = []
project = Project.create!(name: 'Shop', identifier: 'shop')
(1..20).each { |n| Issue.create!(project: project, tracker: Tracker.first, author: User.first, subject: "Issue #{n}") }
END
    on tracker-1 mkdir /run/haproxy
    # The kernel's log and /dev/log belong to the machine.
    edit tracker-1 /etc/rsyslog.conf 'module(load="imklog")' ''
    edit tracker-1 /etc/rsyslog.conf 'load="imuxsock"' 'load="imuxsock" SysSock.Use="off"'
    edit tracker-1 /etc/rsyslog.conf '*.emerg' '#'
    on tracker-1 tee -a /etc/haproxy/haproxy.cfg >/dev/null <<END
frontend www
    bind :80
    default_backend redmine
backend redmine
    server a $(address puma-a):3000 check
    server b $(address puma-b):3000 check
END
}

run_dnsmasq() { spawn dnsmasq dnsmasq -k --no-resolv --no-hosts --local=/test/ --addn-hosts=/etc/dnsmasq.hosts --log-facility=-; }
run_rsyslog() { spawn rsyslog rsyslogd -n; }
run_puma-a() { spawn puma-a "${as_redmine[@]}" puma -p 3000; }
run_puma-b() { spawn puma-b "${as_redmine[@]}" puma -p 3000; }
run_haproxy() { spawn haproxy haproxy -W -db -f /etc/haproxy/haproxy.cfg; }

server_state() {
    on tracker-1 ruby -rsocket -e 'UNIXSocket.open("/run/haproxy/admin.sock") { |s| s.puts ARGV[0]; s.read }' "set server redmine/$1 state $2"
}

# rolling_restart [FILE OLD NEW]: drains and restarts each instance of Puma in turn, after replacing a text in Redmine's code.
rolling_restart() {
    local server
    for server in a b; do
        [ $# = 0 ] || edit "${host_of[puma-$server]}" "/usr/share/redmine/$1" "$2" "$3"
        server_state $server maint
        stop puma-$server
        start puma-$server
        server_state $server ready
        sleep 5
    done
}

start_load() {
    stream users 3 "request 25 GET $target" "request 30 GET ${target}issues/{20}" "request 20 GET ${target}news" \
        "request 23 GET ${target}issues/{20}.json" "request 2 GET ${target}issues/9{99}0"
}
