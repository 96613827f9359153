application: zeta
title: A script tightens the permissions of private keys, and the database does not survive its next restart
outage: total
guilty: [postgresql, postgres]
trigger: [permission denied, private key, ssl-cert-snakeoil.key]
inject: |
  on data-3 sudo chmod 700 /etc/ssl/private
  mark
  on data-3 sudo systemctl restart postgresql || true
verify: ends ticket 502
heal: |
  on data-3 sudo chmod 710 /etc/ssl/private
  on data-3 sudo systemctl restart postgresql
  flush_mail
  recovers
