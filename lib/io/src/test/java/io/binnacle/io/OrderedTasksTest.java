package io.binnacle.io;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class OrderedTasksTest {
    @Test
    void resultsComeInTheOrderOfSubmissionWhicheverEndsFirst() throws IOException {
        CompletableFuture<String> first = new CompletableFuture<>();
        try (OrderedTasks<String> tasks = new OrderedTasks<>("test", 2)) {
            tasks.submit(first::join);
            tasks.submit(() -> first.complete("first") ? "second" : "");
            assertThat(tasks.next()).isEqualTo("first");
            assertThat(tasks.next()).isEqualTo("second");
        }
    }

    @Test
    void aTaskStaysPendingIfTheWaitForItIsInterrupted() throws IOException {
        CompletableFuture<String> result = new CompletableFuture<>();
        try (OrderedTasks<String> tasks = new OrderedTasks<>("test", 1)) {
            tasks.submit(result::join);
            Thread.currentThread().interrupt();
            assertThatThrownBy(tasks::next).isInstanceOf(InterruptedIOException.class);
            assertThat(Thread.interrupted()).isTrue();
            result.complete("late");
            assertThat(tasks.next()).isEqualTo("late");
        }
    }

    @Test
    void everyFailureReachesTheOwner() {
        IOException failed = new IOException("bad sector");
        AssertionError error = new AssertionError("broken");
        try (OrderedTasks<String> tasks = new OrderedTasks<>("test", 1)) {
            tasks.submit(() -> {
                throw failed;
            });
            tasks.submit(() -> {
                throw error;
            });
            assertThatThrownBy(tasks::next).isSameAs(failed);
            assertThatThrownBy(tasks::next).hasCause(error);
        }
    }
}
