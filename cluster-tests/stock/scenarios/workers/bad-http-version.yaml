application: workers
title: One client keeps sending an HTTP version that does not exist
outage: none
inject: |
  job outside-5 old-client '#!/bin/bash
  while sleep 0.5; do { printf "GET / HTTP/4.0\r\n\r\n" >&3; read -r answer <&3; } 3<>/dev/tcp/web-1/80; done'
verify: on web-1 grep -q '" 505 ' /var/log/nginx/access.log
