application: compose-eta
title: The queue's server is down for longer than the API's client keeps reconnecting, so posting stays broken after it is back
outage: partial
guilty: [nats, api]
trigger: [closed connection, ClosedConnectionError, stopped, restarted]
seconds: 120
inject: |
  compose stop nats
  sleep 35
  compose start nats
verify: |
  ends sell 502
  ends browse 200
heal: |
  compose restart api worker
  recovers
