application: kubernetes
title: A Service's new selector matches no pod
like: https://github.com/devops-ia/helm-opencti/issues/258
outage: total
guilty: [app]
trigger: [selects none]
inject: |
  change 'selector: {app: app}' 'selector: {app: server}'
  apply
verify: fails
heal: restore
