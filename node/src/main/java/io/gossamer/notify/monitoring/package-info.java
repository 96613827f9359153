/** Receivers for monitoring systems that hold a state: Alertmanager, Nagios, Icinga and Zabbix. */
@NullMarked
package io.gossamer.notify.monitoring;

import org.jspecify.annotations.NullMarked;
