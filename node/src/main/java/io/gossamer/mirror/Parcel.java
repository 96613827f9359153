package io.gossamer.mirror;

import io.gossamer.model.Capability;
import io.grpc.MethodDescriptor;

/** A request that makes another node add records to its own store, and what a node needs to understand it. */
public record Parcel<Q, A>(Capability needs, MethodDescriptor<Q, A> method, Q request) {}
