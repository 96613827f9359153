application: compose
title: A backup leaves the database paused
like: https://github.com/auanasgheps/snapraid-aio-script/issues/61
outage: total
guilty: [db]
trigger: [paused]
inject: |
  compose pause db
verify: fails
heal: compose unpause db
