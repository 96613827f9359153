application: compose
title: The project is stopped on purpose
like: https://github.com/mcdays94/nas-doctor/pull/331
outage: none
inject: |
  compose stop
verify: fails
heal: restore
