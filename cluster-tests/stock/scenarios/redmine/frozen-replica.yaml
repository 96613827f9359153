application: redmine
title: One instance of Puma freezes, and still passes the TCP health check
outage: partial
guilty: [puma, redmine]
trigger: [frozen, suspended]
inject: |
  freeze puma-b
heal: |
  thaw puma-b
