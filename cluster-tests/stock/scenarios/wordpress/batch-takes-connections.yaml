application: wordpress
title: A batch job takes all database connections
outage: total
guilty: [mariadb, mysql, importer]
trigger: [too many connections]
inject: |
  job blog-2 importer '#!/usr/bin/php
  <?php while (true) try { $held[] = new mysqli("mariadb", "wordpress", "app"); } catch (Exception) { usleep(500000); }'
heal: |
  :
