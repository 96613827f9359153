application: compose
title: A backup leaves the database stopped
like: https://github.com/framps/raspiBackup/issues/919
outage: total
guilty: [db]
trigger: [was stopped]
inject: |
  compose stop db
verify: fails
heal: restore
