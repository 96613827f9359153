application: kubernetes
title: The application gets pods that it does not need, and loses them again
like: https://github.com/kubernetes/kubernetes/issues/72775
outage: none
inject: |
  kubectl scale deployment/app --replicas 3
  sleep 30
  kubectl scale deployment/app --replicas 1
verify: serves
