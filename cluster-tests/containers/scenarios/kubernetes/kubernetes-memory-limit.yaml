application: kubernetes
title: The database needs more memory than its limit
like: https://github.com/sclorg/mariadb-container/issues/24
outage: total
guilty: [db]
trigger: [OOMKilled at its 20 MiB]
inject: |
  change 512Mi 20Mi
  apply
verify: fails
heal: restore
