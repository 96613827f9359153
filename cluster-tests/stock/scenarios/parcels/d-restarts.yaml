application: parcels
title: Both consumers and PostgreSQL are restarted
outage: none
seconds: 50
inject: |
  stop labeller
  start labeller
  stop biller
  start biller
  stop postgres
  start postgres
