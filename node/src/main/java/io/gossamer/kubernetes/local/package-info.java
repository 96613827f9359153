/** What a daemon knows of the pods on its own node. */
@NullMarked
package io.gossamer.kubernetes.local;

import org.jspecify.annotations.NullMarked;
