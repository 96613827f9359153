/** The files of the page in the browser: packed when the project is built, found when they are asked for. */
package io.gossamer.core.http.page;
