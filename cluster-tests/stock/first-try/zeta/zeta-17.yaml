application: zeta
title: The configuration names an extension that is not installed, and the help desk restarts in a loop
outage: total
guilty: [rt5-fcgi, rt-server.fcgi, rt-server, request-tracker5, RT]
trigger: [RepeatTicket, "Can't locate", crash loop, restarts, restarting, exit code]
inject: |
  write desk-1 /etc/request-tracker5/RT_SiteConfig.d/80-extensions.pm <<<"Plugin('RT::Extension::RepeatTicket');"
  on desk-1 sudo systemctl restart rt5-fcgi || true
verify: ends front 502
heal: |
  on desk-1 rm /etc/request-tracker5/RT_SiteConfig.d/80-extensions.pm
  on desk-1 systemctl reset-failed rt5-fcgi
  on desk-1 sudo systemctl restart rt5-fcgi
  flush_mail
  recovers
