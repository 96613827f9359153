application: kubernetes
title: nginx is replaced by a rolling update
like: https://github.com/kubernetes-sigs/kubernetes-mixin/pull/359
outage: none
inject: |
  kubectl rollout restart deployment/web
verify: serves
