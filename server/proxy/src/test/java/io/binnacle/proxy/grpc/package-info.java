/** Tests of the gRPC proxy in front of members that are made for them. */
@org.jspecify.annotations.NullMarked
package io.binnacle.proxy.grpc;
