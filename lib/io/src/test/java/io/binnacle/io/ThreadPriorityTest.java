package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class ThreadPriorityTest {
    @Test
    void onlyTheNamedThreadBecomesNicer() throws Exception {
        try (ExecutorService other = Executors.newSingleThreadExecutor(
                Thread.ofPlatform().name("to be lowered").factory())) {
            int before = other.submit(ThreadPriorityTest::nice).get();

            ThreadPriority.lower("to be low", 3);

            assertThat(other.submit(ThreadPriorityTest::nice).get()).isEqualTo(Math.min(19, before + 3));
            assertThat(nice()).isEqualTo(before);
        }
    }

    private static int nice() throws IOException {
        String stat = Files.readString(Path.of("/proc/thread-self/stat"));
        return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[16]);
    }
}
