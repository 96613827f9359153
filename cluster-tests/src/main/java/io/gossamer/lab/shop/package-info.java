/** A small shop of instrumented services with faults that can be switched on, and the scenarios that check how Gossamer reports them. */
@NullMarked
package io.gossamer.lab.shop;

import org.jspecify.annotations.NullMarked;
