application: redmine
title: The database moves to a new address, and its DNS record is removed instead of updated
outage: total
guilty: [db.tracker.test, dns, dnsmasq]
trigger: [resolve, translate]
inject: |
  edit tracker-3 /etc/dnsmasq.hosts db. old.
  signal HUP dnsmasq
  on tracker-3 ip address add "$network.53/32" dev lo
  firewall tracker-3 ip daddr "$(address postgres)" tcp dport 5432 reject with tcp reset
heal: |
  firewall_clear tracker-3
  on tracker-3 ip address delete "$network.53/32" dev lo
  edit tracker-3 /etc/dnsmasq.hosts old. db.
  signal HUP dnsmasq
