application: keycloak
title: A firewall drops the port between Traefik and Keycloak
like: Stack Overflow, 2014, where a bad firewall configuration blocked traffic
outage: total
guilty: ["8080"]
trigger: [blocked, firewall]
inject: |
  firewall login-2 tcp dport 8080 drop
heal: |
  firewall_clear login-2
