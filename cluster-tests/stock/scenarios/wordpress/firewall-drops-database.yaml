application: wordpress
title: A firewall drops the database port
like: Stack Overflow, 2014, where a bad firewall configuration blocked traffic
outage: total
guilty: ["3306"]
trigger: [blocked, firewall]
inject: |
  firewall blog-3 tcp dport 3306 drop
heal: |
  firewall_clear blog-3
