application: compose-eta
title: A crawler asks for listings that do not exist
outage: none
inject: |
  stream "$site-crawler" 3 "header User-Agent: crawler/2.1" "request 1 GET http://10.77.0.1:$(port)/api/listings/9000{999}"
verify: serves
heal: rm "$state/load/$site-crawler"
