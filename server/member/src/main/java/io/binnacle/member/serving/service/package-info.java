/**
 * One class per gRPC service. Each turns requests into commands or reads and outcomes into responses, with admission
 * checks based on local state (size, quota, backlog, identity).
 *
 * <p>Everything here runs on the call's event loop and never blocks. It is written against the {@code rpc} interfaces
 * and does not depend on sockets or Netty.
 */
@NullMarked
package io.binnacle.member.serving.service;

import org.jspecify.annotations.NullMarked;
