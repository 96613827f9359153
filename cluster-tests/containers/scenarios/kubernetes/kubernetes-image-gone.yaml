application: kubernetes
title: The database's image cannot be pulled
like: https://github.com/robjuz/helm-charts/issues/157
outage: total
guilty: [db]
trigger: [pull, pulling]
inject: |
  kubectl set image deployment/db db=127.0.0.1:1/mariadb:10
verify: fails
heal: restore
