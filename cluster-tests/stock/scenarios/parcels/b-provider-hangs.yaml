application: parcels
title: The provider stops answering, over TLS
outage: partial
guilty: [api.payments.test]
seconds: 90
inject: |
  on outside-4 touch /run/hang
  mark
heal: on outside-4 rm /run/hang
