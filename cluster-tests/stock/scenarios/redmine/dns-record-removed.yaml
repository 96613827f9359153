application: redmine
title: The database's DNS record is removed unnoticed, until a restart makes its clients reconnect
outage: total
guilty: [db.tracker.test, dns, dnsmasq]
trigger: [resolve, translate]
inject: |
  edit tracker-3 /etc/dnsmasq.hosts db. old.
  signal HUP dnsmasq
  stop postgres
  sleep 4
  start postgres
heal: |
  edit tracker-3 /etc/dnsmasq.hosts old. db.
  signal HUP dnsmasq
