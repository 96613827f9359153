application: parcels
title: A firewall rule drops the packets to MariaDB
outage: partial
guilty: [mariadb, mysql]
trigger: [blocked]
seconds: 90
inject: firewall depot-3 'tcp dport 3306 drop'
heal: firewall_clear depot-3
