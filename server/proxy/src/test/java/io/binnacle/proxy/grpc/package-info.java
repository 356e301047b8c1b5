/** Tests for the gRPC proxy against purpose-built members. */
@org.jspecify.annotations.NullMarked
package io.binnacle.proxy.grpc;
