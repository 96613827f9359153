/** {@code gossamer mcp}: the query commands as tools of the Model Context Protocol. */
@NullMarked
package io.gossamer.cli.mcp;

import org.jspecify.annotations.NullMarked;
