application: zeta
title: A new report fails at its first run for a mistyped column, and works at the second
outage: none
inject: |
  write data-3 /etc/systemd/system/ticket-report.service <<'END'
  [Unit]
  Description=Count tickets by status

  [Service]
  Type=oneshot
  User=postgres
  ExecStart=psql rtdb -c "SELECT state, count(*) FROM tickets GROUP BY 1"
  END
  on data-3 systemctl daemon-reload
  on data-3 sudo systemctl start ticket-report || true
  sleep 20
  edit data-3 /etc/systemd/system/ticket-report.service state, status,
  on data-3 systemctl daemon-reload
  on data-3 sudo systemctl start ticket-report
verify: serves
heal: |
  on data-3 rm /etc/systemd/system/ticket-report.service
  on data-3 systemctl daemon-reload
