/** Receivers for web services: chat, PagerDuty and generic webhooks. */
@NullMarked
package io.gossamer.notify.web;

import org.jspecify.annotations.NullMarked;
