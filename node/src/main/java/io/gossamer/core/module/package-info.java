/** The module lifecycle, and the services and registries that modules are given. */
@NullMarked
package io.gossamer.core.module;

import org.jspecify.annotations.NullMarked;
