/** The configuration of receivers, routes and threshold rules. */
@NullMarked
package io.gossamer.alerting.config;

import org.jspecify.annotations.NullMarked;
