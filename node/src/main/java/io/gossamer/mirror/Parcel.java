package io.gossamer.mirror;

import io.grpc.MethodDescriptor;

/** A request that makes another node add records to its own store. */
public record Parcel<Q, A>(MethodDescriptor<Q, A> method, Q request) {}
