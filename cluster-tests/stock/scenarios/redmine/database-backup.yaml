application: redmine
title: A backup, a long report and a few mistyped queries run beside the users
outage: none
inject: |
  background sql 'SELECT pg_sleep(600)'
  on tracker-2 pg_dump -h postgres -U postgres redmine >/dev/null
  for attempt in 1 2 3 4 5; do sql 'SELECT * FROM isues' || sleep 3; done
heal: |
  sql "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
