application: wordpress
title: The database password is changed, but not in the application
like: Travis CI, where a password rotation was left incomplete
outage: total
guilty: [mariadb, mysql]
trigger: [access denied]
inject: |
  mysql "ALTER USER wordpress IDENTIFIED BY 'new'"
heal: |
  mysql "ALTER USER wordpress IDENTIFIED BY 'app'"
