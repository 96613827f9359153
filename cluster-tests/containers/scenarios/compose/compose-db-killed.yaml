application: compose
title: The database is killed, and Docker does not restart it
like: https://github.com/moby/moby/issues/33728
outage: total
guilty: [db]
trigger: [exit code 137]
inject: |
  compose kill db
verify: fails
heal: restore
