application: parcels
title: MariaDB becomes read-only, and a consumer drops its invoices
outage: partial
guilty: [mariadb, mysql]
trigger: [read-only]
inject: mysql 'SET GLOBAL read_only = ON'
heal: mysql 'SET GLOBAL read_only = OFF'
