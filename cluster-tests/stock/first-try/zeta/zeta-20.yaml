application: zeta
title: The database's host loses power
outage: total
guilty: [data-3]
trigger: [unreachable, down, not responding]
seconds: 90
inject: power_off data-3
verify: ends ticket 502
heal: |
  power_on data-3
  on desk-1 sudo systemctl restart rt5-fcgi
  flush_mail
  recovers
