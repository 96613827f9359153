application: keycloak
title: PostgreSQL is shut down
like: Dropbox, 2014, where an upgrade took out database servers
outage: partial
guilty: [postgres, postgresql]
trigger: [exited, stopped, killed, refused]
inject: |
  stop postgres
heal: |
  start postgres
