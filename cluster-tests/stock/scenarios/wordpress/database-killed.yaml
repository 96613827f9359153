application: wordpress
title: MariaDB is killed
like: Foursquare, where the database fell over when it ran out of memory
outage: total
guilty: [mariadb, mysql]
trigger: [exited, stopped, killed]
inject: |
  crash mariadb
heal: |
  start mariadb
