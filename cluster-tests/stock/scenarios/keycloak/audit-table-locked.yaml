application: keycloak
title: A lock under Keycloak makes its clients give up
like: GoCardless, where a migration blocked all queries on a PostgreSQL table
outage: partial
guilty: [postgres, postgresql]
trigger: [lock, locked, does not answer, does not return]
inject: |
  background sql 'LOCK TABLE event_entity; SELECT pg_sleep(600)'
heal: |
  sql "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
