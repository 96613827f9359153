application: keycloak
title: Keycloak, started by its script, is killed
like: AppNexus, 2013, where servers crashed after a data update
outage: total
guilty: [keycloak]
trigger: [exited, stopped, killed]
inject: |
  crash keycloak
heal: |
  start keycloak
  prepare
