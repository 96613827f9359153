application: parcels
title: The provider's DNS record is deleted
outage: partial
guilty: [api.payments.test]
inject: |
  stop dnsmasq
  spawn dnsmasq dnsmasq -k --no-resolv --no-hosts --local=/test/ --log-facility=-
heal: |
  stop dnsmasq
  start dnsmasq
