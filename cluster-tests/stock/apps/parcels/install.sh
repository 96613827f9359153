#!/bin/bash
# Sourced by ../../install.
debian dnsmasq-base mariadb-server python3-pika python3-psycopg2 python3-pymysql rabbitmq-server
