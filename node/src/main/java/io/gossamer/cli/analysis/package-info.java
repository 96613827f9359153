/** The commands diagnose and analyze. */
@NullMarked
package io.gossamer.cli.analysis;

import org.jspecify.annotations.NullMarked;
