application: kubernetes
title: A rollout needs a key that the Secret does not have
like: https://github.com/cryostatio/cryostat-operator/issues/1191
outage: total
guilty: [app]
trigger: [find key]
inject: |
  change 'key: password' 'key: login'
  apply
verify: fails
heal: restore
