application: zeta
title: The hosting company starts to drop outgoing connections to port 25, so mail piles up before the relay
outage: partial
guilty: [smtp.postrelay.test, postrelay, 203.0.113.25, smarthost, firewall]
trigger: [timeout, timed out, blocked, dropped, unanswered, unreachable]
seconds: 120
inject: on_the_wire mail-2 ip daddr 203.0.113.25 tcp dport 25 drop
verify: |
  ends reply 504
  ends ticket 200
heal: |
  clear_wire
  on mail-2 pkill -f '^/usr/sbin/exim4 -Mc' || true
  flush_mail
  recovers
