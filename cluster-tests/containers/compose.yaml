name: SITE
x-base: &base {image: "blog:1", pull_policy: never, restart: unless-stopped}
services:
  web: {<<: *base, command: nginx, ports: ["PORT:80"], depends_on: [app]}
  app:
    <<: *base
    command: php-fpm -F -c /etc/php.ini -y /etc/php-fpm.conf
    environment: [DB_HOST=db, DB_PASSWORD=app]
    depends_on: [db]
  db:
    <<: *base
    command: mariadbd
    mem_limit: 512m
    ports: [3306]
    healthcheck: {test: "mariadb -e 'SELECT 1'", interval: 15s}
