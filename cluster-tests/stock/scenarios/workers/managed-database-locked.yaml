application: workers
title: A table is locked in the database, whose host has no daemon
like: GoCardless, where a migration blocked all queries on a PostgreSQL table
outage: total
guilty: [postgres, postgresql, db.cloud.test]
trigger: [lock, locked, does not answer, does not return]
inject: |
  background sql 'LOCK TABLE books; SELECT pg_sleep(600)'
heal: |
  sql "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
