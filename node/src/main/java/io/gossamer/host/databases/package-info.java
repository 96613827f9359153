/** Reads the state and the active statements of this host's PostgreSQL, MariaDB and MySQL servers, once an administrator has connected them. */
@NullMarked
package io.gossamer.host.databases;

import org.jspecify.annotations.NullMarked;
