application: zeta
title: After a restore, the table of tickets belongs to the administrator, and the help desk may not read it
outage: partial
guilty: [postgresql, postgres, db.corp.test]
trigger: [permission denied, '42501']
seconds: 90
inject: sql 'ALTER TABLE tickets OWNER TO postgres'
verify: |
  ends ticket 502
  ends front 200
heal: |
  sql 'ALTER TABLE tickets OWNER TO rtuser'
  flush_mail
  recovers
