/**
 * What calls into the C library are made of: the functions, memory outside the heap, and socket addresses as they lie in it.
 */
package io.gossamer.core.os.libc;
