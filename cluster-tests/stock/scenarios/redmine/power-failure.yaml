application: redmine
title: The database's host loses power
like: GitHub, 2016, where the primary data centre lost power
outage: total
guilty: [tracker-3]
trigger: [unreachable]
inject: |
  power_off tracker-3
heal: |
  power_on tracker-3
