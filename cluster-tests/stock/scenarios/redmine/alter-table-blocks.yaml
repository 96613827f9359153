application: redmine
title: A migration holds an exclusive lock on the table of issues
like: GoCardless, where a migration blocked all queries on a PostgreSQL table
outage: total
guilty: [postgres, postgresql]
trigger: [lock, locked, does not answer, does not return]
inject: |
  background sql 'LOCK TABLE issues; SELECT pg_sleep(600)'
heal: |
  sql "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
