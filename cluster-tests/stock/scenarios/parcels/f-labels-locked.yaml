application: parcels
title: A forgotten transaction locks the labels
outage: partial
guilty: [postgres, postgresql]
seconds: 90
inject: background sql 'BEGIN; LOCK TABLE labels; SELECT pg_sleep(600)'
heal: sql "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
