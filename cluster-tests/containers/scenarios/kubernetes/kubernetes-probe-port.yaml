application: kubernetes
title: A rollout gives the readiness probe the wrong port
like: https://github.com/apache/apisix-helm-chart/issues/741
outage: total
guilty: [app]
trigger: [Readiness probe]
inject: |
  change 'tcpSocket: {port: 9000}' 'tcpSocket: {port: 9080}'
  apply
verify: fails
heal: restore
