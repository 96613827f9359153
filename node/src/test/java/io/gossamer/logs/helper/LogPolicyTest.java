package io.gossamer.logs.helper;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogPolicyTest {
    private final LogPolicy policy = new LogPolicy(Set.of(
            "uwsgi",
            "auth-service",
            "celery-worker",
            "shop@",
            "mariadb",
            "auditd",
            "sssd",
            "ssh",
            "cron",
            "rsyslog",
            "systemd-journald",
            "user@"));

    @ParameterizedTest
    @CsvSource({
        "uwsgi/app/shop.log, 0, root",
        "uwsgi/app/shop.log.1, 0, root",
        "uwsgi/app/shop.log.2.gz, 0, root",
        "uwsgi/app/shop.log-20270105.zst, 0, root",
        "celery/w1.log, 1000, deploy",
        "shop.log, 0, root",
        "auth-service/app.log, 0, root",
        "supervisor/shop-stderr---supervisor-x1.log, 0, root",
        "rabbitmq/rabbit@db-1.log, 104, rabbitmq",
        "php8.2-fpm.log, 0, root",
        "httpd/error_log-20270105, 0, root",
        "mysql/error.log, 105, mysql"
    })
    void allowsTheLogsOfPrograms(String path, int uid, String owner) {
        assertThat(policy.allows(path, uid, owner)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "auth.log, 0, root",
        "auth.log.1, 104, syslog",
        "secure-20270105, 0, root",
        "btmp, 0, root",
        "audit/audit.log, 0, root",
        "sssd/sssd_pam.log, 110, sssd",
        "sudo.log, 0, root",
        "sshd.log, 0, root",
        "cron.log, 0, root",
        "user.log, 0, root",
        "user-commands.log, 0, root",
        "auth-failures.log, 0, root",
        "private/shop/app.log, 0, root",
        "rsyslog/web-2/shop.log, 0, root",
        "hosts/shop.log.d/a, 0, root",
        "hosts/web-2/shop.log, 104, syslog",
        "uwsgi/auth.log, 0, root",
        "uwsgi/key.pem, 0, root",
        "uwsgi/a.log.key, 0, root",
        "shopping.log, 0, root",
        "notes.log, 1000, ann",
        "mysql/mysql.log, 105, mysql",
        "mysql/mariadb-slow.log, 105, mysql",
        "mysql/mysql-bin.000001, 105, mysql"
    })
    void refusesEverythingElse(String path, int uid, String owner) {
        assertThat(policy.allows(path, uid, owner)).isFalse();
    }
}
