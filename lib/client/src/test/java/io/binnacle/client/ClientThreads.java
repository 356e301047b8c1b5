package io.binnacle.client;

/** Daemon threads for tests. */
final class ClientThreads {
    private ClientThreads() {}

    static Thread of(Runnable work) {
        Thread thread = new Thread(work, "test");
        thread.setDaemon(true);
        return thread;
    }

    static void start(Runnable work) {
        of(work).start();
    }
}
