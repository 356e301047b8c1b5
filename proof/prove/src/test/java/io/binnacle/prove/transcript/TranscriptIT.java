package io.binnacle.prove.transcript;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.base.Covers;
import io.binnacle.base.FullTest;
import io.binnacle.base.LongTest;
import io.binnacle.base.SharedFolder;
import io.binnacle.prove.Needs;
import io.binnacle.prove.Proof;
import io.binnacle.prove.process.ServerCommand;
import java.nio.file.Path;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Replays of the recorded API scenarios. */
@Execution(ExecutionMode.CONCURRENT) // not timing-sensitive
@Covers(
        seconds = 175,
        paths = {
            "serving/service/",
            "serving/admission/",
            "state/commands/",
            "engine/mvcc/src/main",
            "prove/transcript/"
        })
final class TranscriptIT {

    private static final Set<String> BASIC = Set.of("kv-put", "kv-range", "kv-txn", "auth-basic", "watch-fragment");

    @Test
    @FullTest
    void realEtcdAnswersEveryRecordedScenarioEqually(@TempDir Path temp) throws Exception {
        replay(Needs.etcd37().server(), temp, _ -> true);
    }

    @Test
    void ourServerAnswersTheBasicScenariosEqually(@TempDir Path temp) throws Exception {
        replay(Needs.ourServer(), temp, BASIC::contains);
    }

    @LongTest
    @Test
    void ourServerAnswersTheOtherScenariosOfThisReleaseEqually(@TempDir Path temp) throws Exception {
        replay(Needs.ourServer(), temp, name -> !BASIC.contains(name));
    }

    private static void replay(ServerCommand server, Path temp, Predicate<String> scenarios) throws Exception {
        SharedFolder.file("golden/api");
        assertThat(Proof.transcripts(server, temp, scenarios)).isEmpty();
    }
}
