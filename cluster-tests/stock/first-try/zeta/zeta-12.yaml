application: zeta
title: After an update of a library, the mail servers, the name server and the scheduler are restarted
outage: none
inject: |
  on mail-2 sudo systemctl restart named
  sleep 3
  on mail-2 sudo systemctl restart cron exim4
  on desk-1 sudo systemctl restart cron exim4 fail2ban
verify: serves
