application: zeta
title: The site's certificate is renewed, and the logs are rotated
outage: none
inject: |
  certificate desk-1 "$site_names" 90
  on desk-1 systemctl reload nginx
  for host in "${hosts[@]}"; do on "$host" logrotate --force /etc/logrotate.conf; done
verify: serves
