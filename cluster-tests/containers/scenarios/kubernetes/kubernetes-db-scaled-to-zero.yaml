application: kubernetes
title: The database stays scaled to zero while the application runs
like: https://github.com/GoogleCloudPlatform/elcarro-oracle-operator/issues/273
outage: total
guilty: [db]
trigger: [scaled to zero]
inject: |
  kubectl scale deployment/db --replicas 0
verify: fails
heal: restore
