application: redmine
title: A migration renames a column that the running code still reads
like: Etsy, 2012, where a small deploy also migrated live databases
outage: partial
guilty: [postgres, postgresql]
trigger: [does not exist]
inject: |
  sql 'ALTER TABLE news RENAME created_on TO created_at'
heal: |
  sql 'ALTER TABLE news RENAME created_at TO created_on'
