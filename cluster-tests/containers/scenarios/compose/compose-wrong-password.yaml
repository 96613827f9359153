application: compose
title: After an update, the application has the wrong password
like: https://github.com/trueforge-org/truecharts/issues/20609
outage: total
guilty: [app]
trigger: [Access denied, new configuration]
inject: |
  change PASSWORD=app PASSWORD=old
  apply --no-deps app
verify: fails
heal: restore
