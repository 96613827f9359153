application: keycloak
title: A route is reloaded, and the database's connections are closed once
outage: none
inject: |
  edit login-1 /etc/traefik/routes.yml 'service: login' 'priority: 5, service: login'
  sql "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'app'"
