application: kubernetes
title: A CPU limit throttles the application
like: https://github.com/devantler-tech/platform/pull/1727
outage: partial
guilty: [app]
trigger: [CPU limit]
inject: |
  change '{cpu: 60m}' '{cpu: 10m}, limits: {cpu: 10m}'
  apply
heal: restore
