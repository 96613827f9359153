application: compose-eta
title: The database and the search index are dumped
outage: none
inject: |
  inside mariadb sh -c 'mariadb-dump --single-transaction market | gzip >/tmp/market.sql.gz'
  administer "await market.meilisearch('POST', 'dumps')"
verify: serves
