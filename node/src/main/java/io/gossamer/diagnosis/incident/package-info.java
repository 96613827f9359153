/**
 * Connects {@code diagnosis.track} to the alerts: it reads them as outages, takes the explanations as their diagnoses, and gives each
 * incident the alert that speaks for it. Pure.
 */
@NullMarked
package io.gossamer.diagnosis.incident;

import org.jspecify.annotations.NullMarked;
