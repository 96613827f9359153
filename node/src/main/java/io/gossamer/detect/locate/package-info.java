/** Network tomography: finds the components that explain which paths are bad. */
@NullMarked
package io.gossamer.detect.locate;

import org.jspecify.annotations.NullMarked;
