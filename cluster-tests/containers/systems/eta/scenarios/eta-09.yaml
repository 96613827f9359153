application: compose-eta
title: The database's redo log is removed to free space, and the database cannot start without it
outage: partial
guilty: [mariadb]
trigger: [ib_logfile0, InnoDB, exit code 1]
seconds: 90
inject: |
  on node-1 mv "$(volume database)/ib_logfile0" "/var/tmp/$site-ib_logfile0"
  compose restart mariadb
verify: ends browse 502
heal: |
  on node-1 mv "/var/tmp/$site-ib_logfile0" "$(volume database)/ib_logfile0"
  compose restart mariadb
  recovers
