/** The commands that connect databases and show what happens inside them. */
@NullMarked
package io.gossamer.cli.databases;

import org.jspecify.annotations.NullMarked;
