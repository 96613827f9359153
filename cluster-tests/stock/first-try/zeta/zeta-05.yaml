application: zeta
title: A hardening drop-in keeps the help desk from running the set-user-ID sendmail, so no mail goes out
outage: partial
guilty: [rt5-fcgi, rt-server.fcgi, rt-server, request-tracker5, RT]
trigger: [NoNewPrivileges, hardening.conf, permission denied, sendmail, restart, restarted]
seconds: 120
inject: |
  printf '%s\n' '[Service]' NoNewPrivileges=yes PrivateTmp=yes | write desk-1 /etc/systemd/system/rt5-fcgi.service.d/hardening.conf
  on desk-1 systemctl daemon-reload
  on desk-1 systemctl restart rt5-fcgi
verify: |
  sometimes ticket 200
  sometimes reply 504
heal: |
  on desk-1 rm -r /etc/systemd/system/rt5-fcgi.service.d
  on desk-1 systemctl daemon-reload
  on desk-1 systemctl restart rt5-fcgi
  recovers
