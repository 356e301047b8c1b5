package io.binnacle.proxy.grpc;

import io.binnacle.client.Endpoint;

/**
 * A member, and the memory that the proxy has for it. A request holds its permit while it waits for its response, so
 * each direction has a budget of its own.
 */
record Member(Endpoint endpoint, MemberBudget requests, MemberBudget responses) {}
