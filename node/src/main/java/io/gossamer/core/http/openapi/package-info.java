/** The OpenAPI document of the JSON API, generated from the routes and their RPCs. */
@NullMarked
package io.gossamer.core.http.openapi;

import org.jspecify.annotations.NullMarked;
