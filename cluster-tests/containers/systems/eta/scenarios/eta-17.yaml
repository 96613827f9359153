application: compose-eta
title: A backup locks all tables while its upload is stalled, and waiting writes take the API's connections
outage: partial
guilty: [mariadb]
trigger: [lock, locks, blocked, mariadb-dump, backup]
seconds: 120
inject: |
  sql 'CREATE TABLE views AS SELECT seq AS id, md5(seq) AS visitor FROM seq_1_to_20000'
  docker exec -d "$(container mariadb)" sh -c 'mariadb-dump --lock-all-tables market | sleep 900'
verify: |
  ends sell 502
  ends search 200
heal: |
  inside mariadb killall sleep
  sql 'DROP TABLE views'
  recovers
