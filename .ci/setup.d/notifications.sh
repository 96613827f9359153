# shellcheck shell=bash
# The programs that receive notifications in tests. Zabbix's PHP front end imports the template.
apt_install kannel prometheus-alertmanager nsca icinga2-bin openssl curl python3-aiosmtpd postgresql zabbix-server-pgsql zabbix-frontend-php php-cli php-pgsql
conda_install ntfy
