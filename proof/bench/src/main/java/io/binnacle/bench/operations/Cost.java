package io.binnacle.bench.operations;

/** The mean of the steps of one run. The CPU time is that of the servers and the tools, without the client's. */
public record Cost(double nanos, double cpuNanos) {}
