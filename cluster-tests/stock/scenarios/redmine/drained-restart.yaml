application: redmine
title: Each instance of Puma is drained and restarted in turn
outage: none
inject: |
  server_state() {
    on tracker-1 ruby -rsocket -e 'UNIXSocket.open("/run/haproxy/admin.sock") { |s| s.puts ARGV[0]; s.read }' "set server redmine/$1 state $2"
  }
  for server in a b; do
    server_state $server maint
    stop puma-$server
    start puma-$server
    server_state $server ready
    sleep 5
  done
