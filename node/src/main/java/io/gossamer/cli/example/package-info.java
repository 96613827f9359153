/** The instrumented application that the Helm chart can deploy. */
@NullMarked
package io.gossamer.cli.example;

import org.jspecify.annotations.NullMarked;
