application: compose
title: A CPU limit throttles the application
like: https://github.com/lbedner/aegis-stack/issues/1219
outage: partial
guilty: [app]
trigger: [CPU limit]
inject: |
  docker update --cpus 0.01 "$site-app-1"
heal: docker update --cpus 1 "$site-app-1"
