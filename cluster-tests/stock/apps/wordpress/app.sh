#!/bin/bash
# shellcheck disable=SC2034,SC2154 # shared with ../../lib
# Debian's WordPress, with nginx, PHP-FPM on a Unix socket, and MariaDB.

database=wordpress
daemon_user=daemon
php=$(basename /etc/php/*.*)
add_hosts blog-1 blog-2 blog-3
program mariadb blog-3 3306
program php blog-1 "/run/php/php$php-fpm.sock"
program nginx blog-1 80
target=http://$(address nginx)/

configure() {
    on blog-3 install -d -o mysql -g adm -m 2750 /var/log/mysql /var/lib/blog
    on blog-3 install -d -o mysql /run/mysqld
    write blog-3 /etc/mysql/mariadb.conf.d/60-blog.cnf <<END
[mysqld]
bind-address = 0.0.0.0
datadir = /var/lib/blog
log_error = /var/log/mysql/error.log
END
    on blog-3 mariadb-install-db --user=mysql --skip-test-db >/dev/null
    on blog-1 mkdir /run/php /var/log/nginx
    write blog-1 /etc/nginx/sites-enabled/default <<END
server {
    listen 80 default_server;
    root /usr/share/wordpress;
    index index.php;
    location / { try_files \$uri \$uri/ /index.php?\$args; }
    location ~ \.php\$ {
        include snippets/fastcgi-php.conf;
        fastcgi_pass unix:${port_of[php]};
    }
}
END
    write blog-1 /etc/wordpress/config-default.php <<END
<?php
define('DB_HOST', 'mariadb');
define('DB_PASSWORD', 'app');
define('WP_DEFAULT_THEME', 'twentytwentyone');
define('WP_HTTP_BLOCK_EXTERNAL', true);
END
}

run_mariadb() { spawn mariadb setpriv --reuid mysql --regid mysql --clear-groups mariadbd; }
run_php() { spawn php "php-fpm$php" --nodaemonize; }
run_nginx() { spawn nginx nginx -g 'daemon off;'; }

prepare() {
    await 30 MariaDB mysql "CREATE DATABASE wordpress; GRANT ALL ON wordpress.* TO wordpress IDENTIFIED BY 'app'" mysql
    on blog-1 env HTTP_HOST="$(address nginx)" php <<'END'
<?php
define('WP_INSTALLING', true);
define('WP_SITEURL', 'http://' . getenv('HTTP_HOST'));
function wp_new_blog_notification() {}
require '/usr/share/wordpress/wp-load.php';
require ABSPATH . 'wp-admin/includes/upgrade.php';
wp_install('Blog', 'admin', 'admin@blog.test', true, '', 'admin');
$wp_rewrite->set_permalink_structure('/%postname%/');
for ($n = 1; $n <= 100; $n++) {
    wp_insert_post(['post_title' => "Post $n", 'post_content' => str_repeat("Text $n. ", 50), 'post_status' => 'publish']);
}
flush_rewrite_rules();
END
}

# plugin CODE: installs PHP code that every request runs. PHP notices the change within two seconds.
plugin() {
    took_effect
    write blog-1 /var/lib/wordpress/wp-content/mu-plugins/site.php <<<"<?php $1"
}

start_load() {
    stream users 4 "request 20 GET $target" "request 60 GET ${target}post-{100}/" "request 10 GET $target?s={100}" \
        "request 8 GET ${target}feed/" "request 2 GET ${target}missing-{100}/"
}
