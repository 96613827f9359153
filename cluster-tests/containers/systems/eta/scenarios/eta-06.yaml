application: compose-eta
title: One of the two replicas of the API hangs with its port open
outage: partial
guilty: [api]
trigger: [hang, hangs, frozen, stopped, timeout, timed out, unanswered]
seconds: 90
inject: |
  pid=$(docker inspect -f '{{.State.Pid}}' "$(compose ps -q api | tail -n 1)")
  echo "$pid" >"$state/$site.hung"
  on node-1 kill -STOP "$pid"
verify: |
  sometimes search 502
  sometimes search 200
heal: |
  on node-1 kill -CONT "$(<"$state/$site.hung")"
  recovers
