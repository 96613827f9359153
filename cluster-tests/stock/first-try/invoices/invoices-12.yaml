application: invoices
title: A new firewall rule cuts the workers' host off from etcd
outage: partial
guilty: [etcd, etcd.corp.test, firewall, billing-3]
trigger: [blocked, firewall, dropped]
inject: firewall billing-3 ip saddr "$(address billing-2)" tcp dport 2379 drop
verify: deliveries_stall
heal: |
  firewall_clear billing-3
  settle
