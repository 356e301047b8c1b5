package io.binnacle.prove;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.binnacle.prove.cases.ToolCases;
import io.binnacle.prove.http.HttpCase;
import io.binnacle.prove.http.HttpCases;
import io.binnacle.prove.http.RawCases;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.RealEtcd;
import io.binnacle.prove.process.Repository;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.process.StartFailure;
import io.binnacle.prove.process.ToolRun;
import io.binnacle.prove.transcript.Replayer;
import io.binnacle.prove.transcript.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Gives one folder of proof/interop/inputs to real etcd, for {@code bin/record}. */
public final class Recorder {
    private Recorder() {}

    /** Usage: {@code Recorder api|tools|server DIRECTORY}. */
    public static void main(String[] arguments) throws Exception {
        RealEtcd etcd = RealEtcd.v37().orElseThrow(() -> new IllegalStateException("run bin/prove etcd first"));
        Path inputs = Repository.root().resolve("proof/interop/inputs").resolve(arguments[0]);
        Path out = Files.createDirectories(Path.of(arguments[1]));
        switch (arguments[0]) {
            case "api" -> api(etcd, inputs, out);
            case "tools" -> ToolCases.real(etcd, etcd.server(), out).record(inputs);
            case "server" -> server(etcd.server(), inputs, out);
            default -> throw new IllegalArgumentException("usage: Recorder api|tools|server DIRECTORY");
        }
    }

    private static void api(RealEtcd etcd, Path inputs, Path out) throws IOException, StartFailure {
        for (String name : Scenario.names(inputs)) {
            Path directory = Files.createTempDirectory(name);
            try {
                Scenario scenario = Scenario.read(inputs.resolve(name + ".jsonl"));
                Replayer.record(scenario, etcd.server(), directory, out.resolve(name + ".jsonl"));
            } finally {
                Directories.delete(directory);
            }
        }
    }

    private static void server(ServerCommand etcd, Path inputs, Path out) throws IOException, StartFailure {
        Path directory = Files.createTempDirectory("http");
        try {
            new HttpCases(etcd, directory, Map.of())
                    .record(HttpCase.readAll(inputs.resolve("http.jsonl")), out.resolve("http.jsonl"));
            new RawCases(etcd, directory, Set.of())
                    .record(inputs.resolve("http-raw.jsonl"), out.resolve("http-raw.jsonl"));
        } finally {
            Directories.delete(directory);
        }
        ObjectMapper json = new ObjectMapper();
        for (String file : List.of("flag-syntax.jsonl", "subcommands.jsonl")) {
            List<String> rows = new ArrayList<>();
            for (String line : Files.readAllLines(inputs.resolve(file))) {
                ToolRun run = ToolRun.of(etcd.command(), json.readValue(line, String[].class));
                ObjectNode row = json.createObjectNode().set("argv", json.readTree(line));
                row.put("exit", run.exit()).put("stdout", run.stdout()).put("stderr", run.stderr());
                rows.add(row.put(
                                "first_stderr_line",
                                run.stderr().lines().findFirst().orElse(""))
                        .toString());
            }
            Files.write(out.resolve(file), rows);
        }
    }
}
