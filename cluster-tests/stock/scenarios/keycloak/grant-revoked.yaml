application: keycloak
title: The application loses the right to write a table
outage: partial
guilty: [postgres, postgresql]
trigger: [permission denied]
inject: |
  sql 'REVOKE INSERT ON event_entity FROM app'
heal: |
  sql 'GRANT INSERT ON event_entity TO app'
