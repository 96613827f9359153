application: compose
title: The database's new name does not resolve
like: https://github.com/urre/wordpress-nginx-docker-compose/issues/12
outage: total
guilty: [app]
trigger: [mysql, new configuration]
inject: |
  change HOST=db HOST=mysql
  apply --no-deps app
verify: fails
heal: restore
