application: compose-eta
title: A new dashboard has a routing rule that matches every path, and takes all requests
outage: total
guilty: [traefik, search-dashboard]
trigger: [search-dashboard, '404', router, configuration]
seconds: 90
inject: |
  change '  nats:'$'\n' '  search-dashboard:
      <<: *base
      image: market:1.0.0
      command: httpd -f -p 8080 -h /tmp
      init: true
      labels:
        traefik.enable: "true"
        traefik.http.routers.dashboard.rule: Host(`search.market.test`) || PathPrefix(`/`)
        traefik.http.services.dashboard.loadbalancer.server.port: "8080"
    nats:
  '
  apply
verify: |
  ends browse 502
  ends search 502
heal: |
  write_site
  apply --remove-orphans
  recovers
