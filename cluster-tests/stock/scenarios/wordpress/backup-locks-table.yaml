application: wordpress
title: A table is locked, so all workers wait
like: GoCardless, where a long read and a migration blocked a table
outage: total
guilty: [mariadb, mysql]
trigger: [lock, locked, does not answer, does not return]
inject: |
  job blog-2 archiver '#!/usr/bin/php
  <?php $db = new mysqli("mariadb", "wordpress", "app", "wordpress"); $db->query("LOCK TABLES wp_posts WRITE"); sleep(600);'
heal: |
  :
