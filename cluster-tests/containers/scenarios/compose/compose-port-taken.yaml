application: compose
title: Another server has the port that nginx is to publish
like: https://github.com/mailcow/mailcow-dockerized/issues/2716
outage: total
guilty: [web]
trigger: [already in use]
inject: |
  on node-1 systemd-run --unit other-server busybox httpd -f -p 8099 -h /mnt
  change "$(port):80" 8099:80
  apply --no-deps web || true
verify: fails
heal: on node-1 systemctl stop other-server; restore
