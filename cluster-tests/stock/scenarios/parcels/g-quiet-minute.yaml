application: parcels
title: Users leave for a while, and a scanner comes
outage: none
seconds: 80
inject: |
  load 0
  client scanner 6 HEAD /wp-admin/{1000} /depots/.env
heal: |
  load 0 scanner
  load 4
