/** The OpenID Connect client. Nimbus is used only here, and none of it is loaded before somebody signs in. */
@NullMarked
package io.gossamer.control.security.oidc;

import org.jspecify.annotations.NullMarked;
