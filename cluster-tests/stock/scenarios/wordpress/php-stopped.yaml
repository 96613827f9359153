application: wordpress
title: PHP-FPM is stopped and not started again
like: Amazon S3, 2017, where a mistyped command removed the wrong servers
outage: total
guilty: [php]
trigger: [exited, stopped, killed]
inject: |
  stop php
heal: |
  start php
