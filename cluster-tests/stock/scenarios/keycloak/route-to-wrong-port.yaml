application: keycloak
title: A changed route sends requests to a port on which nothing listens
like: Google Cloud, 2017, where a bad configuration reached a load balancer
outage: total
guilty: [traefik]
trigger: [routes.yml, "8081"]
inject: |
  edit login-1 /etc/traefik/routes.yml :8080 :8081
heal: |
  edit login-1 /etc/traefik/routes.yml :8081 :8080
