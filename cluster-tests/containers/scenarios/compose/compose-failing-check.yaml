application: compose
title: The database's health check fails, although it serves
like: https://github.com/wallabag/docker/issues/342
outage: partial
guilty: [db]
trigger: [health check]
seconds: 120
inject: |
  compose exec -T db mv /tmp/mysql.sock /tmp/moved.sock
heal: compose exec -T db mv /tmp/moved.sock /tmp/mysql.sock
