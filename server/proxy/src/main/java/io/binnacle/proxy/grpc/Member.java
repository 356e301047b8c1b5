package io.binnacle.proxy.grpc;

import io.binnacle.client.Endpoint;
import io.binnacle.rpc.flow.Budget;

/**
 * A member, and the memory that the proxy has for it. A request holds its permit while it waits for its response, so
 * each direction has a budget of its own.
 */
record Member(Endpoint endpoint, Budget requests, Budget responses) {}
