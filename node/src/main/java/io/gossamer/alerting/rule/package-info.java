/** The rules of alerting: what is built in, what the configuration says otherwise, and the detectors that come of it. Pure. */
package io.gossamer.alerting.rule;
