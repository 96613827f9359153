/** One HTTP request as it is handled here, and the reply that it gets: read from Netty's and from a URL, packed, and refused in JSON. */
package io.gossamer.core.http.message;
