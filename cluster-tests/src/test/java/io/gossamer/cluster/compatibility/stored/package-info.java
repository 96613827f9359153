/** The data directories that each release wrote, and the proof that this version opens them. */
@NullMarked
package io.gossamer.cluster.compatibility.stored;

import org.jspecify.annotations.NullMarked;
