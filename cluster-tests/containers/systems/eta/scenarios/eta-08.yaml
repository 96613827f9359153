application: compose-eta
title: The API gets a third replica, and loses it again
outage: none
inject: |
  apply --no-recreate --scale api=3
  sleep 30
  apply --no-recreate --scale api=2
  sleep 5
verify: serves
