/** Answers that go on, as Server-Sent Events: who may hold one, what happens in the mesh, and the reports of calls that take their time. */
package io.gossamer.core.http.stream;
