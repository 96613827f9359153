application: zeta
title: Spam bots hold idle connections until Exim has none left
outage: partial
guilty: [exim4, exim, load, 203.0.113.66]
trigger: [too many connections, connections, smtp_accept_max, load]
seconds: 120
inject: |
  background python3 -c '
  import socket, time
  held = []
  for _ in range(40):
      held.append(socket.create_connection(("10.77.0.2", 25), source_address=("203.0.113.66", 0)))
      time.sleep(0.5)
  time.sleep(900)'
verify: |
  sometimes mail 503
  ends ticket 200
heal: |
  flush_mail
  recovers
