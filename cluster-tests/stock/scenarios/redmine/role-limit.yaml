application: redmine
title: The application's database role gets a connection limit of zero
outage: total
guilty: [postgres, postgresql]
trigger: [too many connections]
inject: |
  sql 'ALTER ROLE app CONNECTION LIMIT 0'
  sql "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = 'app'"
heal: |
  sql 'ALTER ROLE app CONNECTION LIMIT -1'
