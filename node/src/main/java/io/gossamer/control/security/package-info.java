/** Peer authentication, API tokens, secret rotation, eviction and the audit log. See docs/security.md. */
@NullMarked
package io.gossamer.control.security;

import org.jspecify.annotations.NullMarked;
