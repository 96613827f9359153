application: compose
title: The database needs more memory than its limit
like: https://github.com/sclorg/mariadb-container/issues/24
outage: total
guilty: [db]
trigger: [OOMKilled at its 20 MiB]
inject: |
  change 512m 20m
  apply --no-deps db
verify: fails
heal: restore
