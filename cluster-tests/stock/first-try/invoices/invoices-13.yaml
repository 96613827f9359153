application: invoices
title: The web server restarts with an expired certificate
outage: total
guilty: [h2o, certificate]
trigger: [certificate, expired, tls]
inject: |
  certificate billing-1 "IP:$(address h2o)" 0
  sleep 1
  crash h2o
  start h2o
verify: hurt browse
heal: |
  certificate billing-1 "IP:$(address h2o)" 90
  crash h2o
  start h2o
  settle
