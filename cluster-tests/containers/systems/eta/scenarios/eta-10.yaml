application: compose-eta
title: A firewall rule that should close the object store to the internet also closes it to the other containers
outage: partial
guilty: [minio]
trigger: [firewall, blocked, dropped, timeout, timed out, unanswered]
seconds: 90
inject: |
  subnet=$(docker network inspect -f '{{(index .IPAM.Config 0).Subnet}}' "${site}_default")
  echo "-d $subnet -p tcp --dport 9000 -j DROP" >"$state/$site.rule"
  on node-1 iptables -I DOCKER-USER $(<"$state/$site.rule")
verify: |
  ends browse 502
  ends search 200
heal: |
  on node-1 iptables -D DOCKER-USER $(<"$state/$site.rule")
  recovers
