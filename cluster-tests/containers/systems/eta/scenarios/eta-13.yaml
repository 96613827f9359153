application: compose-eta
title: The proxy is made to run without root, cannot read Docker's socket, and has no routes
outage: total
guilty: [traefik]
trigger: [permission denied, docker.sock, '404', configuration]
seconds: 90
inject: |
  change 'image: traefik:3.7' $'image: traefik:3.7\n    user: app'
  apply
verify: |
  ends browse 502
  ends search 502
heal: restore
