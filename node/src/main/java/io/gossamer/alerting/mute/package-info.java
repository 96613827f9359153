/** Of which alerts nobody is told: those that another one speaks for, and those that people asked to keep quiet. Pure. */
package io.gossamer.alerting.mute;
