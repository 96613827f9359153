application: workers
title: An expired certificate is installed
outage: total
guilty: [nginx, certificate]
trigger: [expired]
inject: |
  certificate web-1 "IP:$(address nginx)" -1
  mark
  signal HUP nginx
heal: |
  certificate web-1 "IP:$(address nginx)" 90
  signal HUP nginx
