/** A small shop of instrumented services with faults that can be switched on. */
@NullMarked
package io.gossamer.lab.shop;

import org.jspecify.annotations.NullMarked;
