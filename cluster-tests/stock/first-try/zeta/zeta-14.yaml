application: zeta
title: A manual correction is left uncommitted, and requests that write to its tickets take all workers
outage: total
guilty: [postgresql, postgres, psql, db.corp.test]
trigger: [lock, locks, blocked, idle in transaction, waiting]
seconds: 120
inject: |
  correct() {
    { echo "BEGIN; UPDATE tickets SET priority = 10 WHERE status IN ('new', 'open');"; sleep 900; } | on data-3 sudo -iu postgres psql rtdb
  }
  background correct
verify: sometimes ticket 502
heal: |
  sql "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'psql' AND pid <> pg_backend_pid()"
  flush_mail
  recovers
