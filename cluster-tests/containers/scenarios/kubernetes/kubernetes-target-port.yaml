application: kubernetes
title: A Service forwards to a port on which nothing listens
like: https://github.com/Unleash/helm-charts/issues/106
outage: total
guilty: [app]
trigger: [targetPort]
inject: |
  change 'targetPort: 9000' 'targetPort: 9090'
  apply
verify: fails
heal: restore
