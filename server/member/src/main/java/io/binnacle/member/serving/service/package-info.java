/**
 * The gRPC services, which turn requests into commands or reads, and outcomes into responses. Each is one
 * {@code …Service}, and a call that lasts has a {@code …Call} of its own.
 *
 * <p>{@code Services} holds what they share, and leads each call through {@code admission}. Everything runs on the
 * call's event loop and never blocks. It is written against the {@code rpc} interfaces and does not depend on sockets
 * or Netty.
 */
@NullMarked
package io.binnacle.member.serving.service;

import org.jspecify.annotations.NullMarked;
