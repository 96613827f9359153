application: kubernetes
title: A site that is not needed is scaled to zero
like: https://github.com/mariadb-operator/mariadb-operator/issues/356
outage: none
inject: |
  kubectl scale deployment web app db --replicas 0
verify: fails
heal: restore
