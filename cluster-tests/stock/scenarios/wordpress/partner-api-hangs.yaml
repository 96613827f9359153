application: wordpress
title: A plugin calls an API that accepts connections and never answers
outage: total
guilty: [rates, "8090"]
trigger: [lock, locked, does not answer, does not return]
inject: |
  job blog-2 rates '#!/usr/bin/php
  <?php $server = stream_socket_server("tcp://0.0.0.0:8090"); while (true) $held[] = stream_socket_accept($server, 600);'
  plugin 'file_get_contents("http://blog-2:8090/rates");'
heal: |
  plugin ''
