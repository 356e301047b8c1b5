package io.binnacle.prove;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.prove.process.Directories;
import io.binnacle.prove.process.ServerCommand;
import io.binnacle.prove.transcript.Replayer;
import io.binnacle.prove.transcript.Report;
import io.binnacle.prove.transcript.Scenario;
import io.binnacle.prove.transcript.Selection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Replays of the recorded API scenarios. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
final class TranscriptIT {
    private static final int DIFFERENCES_SHOWN_MAX = 10;
    private static final Set<String> BASIC = Set.of("kv-put", "kv-range", "kv-txn", "auth-basic");

    @Test
    @FullTest
    void realEtcdAnswersEveryRecordedScenarioEqually(@TempDir Path temp) throws Exception {
        ServerCommand etcd = Needs.etcd37().server();

        StringBuilder differences = new StringBuilder();
        for (Scenario scenario : Scenario.readAll(Needs.shared().resolve("golden/api"))) {
            differences.append(replay(temp, scenario, etcd, _ -> true));
        }

        assertThat(differences).isEmpty();
    }

    @Test
    void ourServerAnswersTheBasicScenariosEqually(@TempDir Path temp) throws Exception {
        replayOnOurs(temp, BASIC::contains);
    }

    @LongTest
    @Test
    void ourServerAnswersTheOtherScenariosOfThisReleaseEqually(@TempDir Path temp) throws Exception {
        replayOnOurs(temp, name -> !BASIC.contains(name));
    }

    private static void replayOnOurs(Path temp, Predicate<String> wanted) throws Exception {
        ServerCommand ours = Needs.ourServer();
        Path recordings = Needs.shared().resolve("golden/api");
        Selection promised = Selection.read(Path.of("src/test/resources/transcripts.txt"));

        StringBuilder differences = new StringBuilder();
        for (String name : promised.scenarios()) {
            if (!wanted.test(name)) continue;
            differences.append(
                    replay(temp, Scenario.read(recordings.resolve(name + ".jsonl")), ours, promised.steps(name)));
        }

        assertThat(differences).isEmpty();
    }

    private static String replay(Path temp, Scenario scenario, ServerCommand command, IntPredicate wanted)
            throws Exception {
        Path directory = Files.createDirectory(temp.resolve(scenario.name()));
        Report report = Replayer.replay(scenario, command, directory, wanted);
        Directories.delete(directory);
        System.out.println(command.name() + ", " + report.summary());
        System.out.print(report.detail(DIFFERENCES_SHOWN_MAX));
        return report.detail(DIFFERENCES_SHOWN_MAX);
    }
}
