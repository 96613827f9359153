application: parcels
title: The broker's password is changed, and its connections are closed
outage: partial
guilty: [rabbitmq]
seconds: 80
inject: |
  rabbit change_password app other
  rabbit close_all_connections rotated
  mark
heal: rabbit change_password app app
