package io.binnacle.bench.operations;

import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A server and its tools.
 *
 * @param name their label in tables
 * @param server the server's file, beside which the tools lie
 */
public record Programs(String name, Path server) {

    Path tool(String tool) {
        return server.resolveSibling(tool);
    }

    /** etcd lacks our own tools. */
    public boolean canRun(Operation operation) {
        return operation.tool().isEmpty() || Files.isExecutable(tool(operation.tool()));
    }
}
