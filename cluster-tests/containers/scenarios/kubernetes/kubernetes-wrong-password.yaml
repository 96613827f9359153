application: kubernetes
title: An upgrade generates a password that the database does not know
like: https://github.com/bitnami/charts/issues/22214
outage: total
guilty: [app]
trigger: [Access denied, revision]
inject: |
  change 'password: app' 'password: new'
  apply
  kubectl rollout restart deployment/app
verify: fails
heal: write_site; apply; kubectl rollout restart deployment/app
