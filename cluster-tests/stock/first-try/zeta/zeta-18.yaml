application: zeta
title: The renewed certificate lacks the internal name that the mail gateway uses
outage: partial
guilty: [nginx, certificate]
trigger: [certificate, hostname verification, tls, ssl, reload, reloaded]
seconds: 120
inject: |
  certificate desk-1 DNS:help.corp.test,IP:10.77.0.1 90
  on desk-1 systemctl reload nginx
verify: |
  ends mail 504
  ends reply 200
heal: |
  certificate desk-1 "$site_names" 90
  on desk-1 systemctl reload nginx
  sleep 1
  flush_mail
  recovers
