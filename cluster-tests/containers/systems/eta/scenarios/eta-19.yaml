application: compose-eta
title: A migration gives a column a character set without emoji, and half of the new listings are rejected
outage: partial
guilty: [mariadb]
trigger: [Incorrect string value, '1366', ER_TRUNCATED_WRONG_VALUE_FOR_FIELD, utf8mb3, migration]
seconds: 120
inject: sql 'ALTER IGNORE TABLE listings MODIFY description TEXT CHARACTER SET utf8mb3'
verify: |
  sometimes sell 502
  sometimes sell 200
heal: |
  sql 'ALTER TABLE listings MODIFY description TEXT CHARACTER SET utf8mb4'
  recovers
