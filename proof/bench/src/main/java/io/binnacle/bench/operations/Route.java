package io.binnacle.bench.operations;

/** How a client reaches a site. */
public enum Route {
    GRPC("gRPC"),
    TLS("gRPC with TLS"),
    PROXY("proxy"),
    HTTP("HTTP"),
    TOOL("tool"),
    /** With TLS, to a follower. */
    CLUSTER("three members");

    final String label;

    Route(String label) {
        this.label = label;
    }

    /** How many members its site has. */
    public int members() {
        return this == CLUSTER ? 3 : 1;
    }
}
