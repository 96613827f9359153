/** Commands for tokens, the mesh secret, eviction and the audit log. */
@NullMarked
package io.gossamer.cli.security;

import org.jspecify.annotations.NullMarked;
