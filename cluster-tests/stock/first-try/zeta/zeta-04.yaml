application: zeta
title: The database is dumped and vacuumed
outage: none
inject: |
  on data-3 systemctl start pg_dump@15-main.service
  on data-3 sudo -iu postgres vacuumdb --analyze rtdb
verify: serves
