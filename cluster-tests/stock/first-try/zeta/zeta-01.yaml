application: zeta
title: A rate limit that was meant for each client is keyed on the server's name
outage: partial
guilty: [nginx]
trigger: [limiting requests, limit_req, rate limit, reload, reloaded, '503']
seconds: 90
inject: |
  write desk-1 /etc/nginx/conf.d/limits.conf <<'END'
  limit_req_zone $server_name zone=clients:1m rate=50r/m;
  limit_req zone=clients burst=2 nodelay;
  END
  on desk-1 sudo systemctl reload nginx
verify: sometimes ticket 502
heal: |
  on desk-1 rm /etc/nginx/conf.d/limits.conf
  on desk-1 sudo systemctl reload nginx
  flush_mail
  recovers
