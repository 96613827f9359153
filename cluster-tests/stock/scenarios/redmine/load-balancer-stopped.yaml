application: redmine
title: HAProxy is stopped and not started again
like: Amazon S3, 2017, where a mistyped command removed the wrong servers
outage: total
guilty: [haproxy]
trigger: [exited, stopped, killed]
inject: |
  stop haproxy
heal: |
  start haproxy
