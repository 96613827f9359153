application: keycloak
title: Large replies fill a slow link
like: Etsy, where multicast traffic overwhelmed the network
outage: total
guilty: [link, login-1 ↔ login-2]
trigger: [full, congested, congestion]
inject: |
  on login-2 tc qdisc add dev eth0 root handle 1: htb
  on login-2 tc class add dev eth0 parent 1: classid 1:1 htb rate 80kbit
  on login-2 tc filter add dev eth0 parent 1: protocol ip u32 match ip sport 8080 0xffff flowid 1:1
heal: |
  on login-2 tc qdisc del dev eth0 root
