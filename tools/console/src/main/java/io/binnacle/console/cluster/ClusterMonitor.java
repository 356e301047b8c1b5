package io.binnacle.console.cluster;

import io.binnacle.client.ChannelSettings;
import io.binnacle.client.HttpPage;
import io.binnacle.client.diagnosis.ClusterStatus;
import io.binnacle.client.diagnosis.MemberStatus;
import io.binnacle.client.status.Scrape;
import io.binnacle.client.status.Survey;
import io.binnacle.command.CommandFailure;
import io.binnacle.console.contract.Contract;
import io.binnacle.console.source.FailoverClient;
import io.binnacle.console.source.Problem;
import io.binnacle.console.source.Source;
import io.binnacle.etcdbrctl.schedule.Scheduler;
import io.binnacle.etcdbrctl.schedule.SystemScheduler;
import io.binnacle.toolkit.cli.Log;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Polls the members, but only at the start and while a page is asking: each survey adds entries to their Raft log. */
public final class ClusterMonitor implements AutoCloseable {
    private static final Duration STATUS_PERIOD = Duration.ofSeconds(5);
    private static final Duration METRICS_PERIOD = Duration.ofSeconds(2);
    private static final Duration INTEREST = Duration.ofMinutes(1);
    private static final long FIRST_STATUS_NANOS_MAX = TimeUnit.SECONDS.toNanos(30);

    /** Five minutes of statuses, over which the database's growth is measured. */
    private static final int STATUSES_MAX = 60;

    /** A status, and the oldest that is kept if that is another one. */
    record Statuses(ClusterStatus latest, @Nullable ClusterStatus earlier) {}

    private final Source source;
    private final Log log;
    private final ClusterEvents events = new ClusterEvents();
    private final Rates rates = new Rates();
    private final Deque<ClusterStatus> statuses = new ArrayDeque<>();
    private final List<Scheduler.Task> threads = new ArrayList<>();

    /** The members that have ever answered. Only the thread that surveys uses it. */
    private final Set<Long> reached = new HashSet<>();

    private long wantedUntilNanos;
    private @Nullable String fault;

    /** Starts nothing yet. */
    public ClusterMonitor(Source source, Log log) {
        this.source = source;
        this.log = log;
    }

    FailoverClient connection() throws Problem {
        FailoverClient connection = source.connection();
        if (connection == null) throw new Problem(Problem.Kind.UNSUPPORTED, "a snapshot has no running members");
        return connection;
    }

    /** Takes one look, so that the first page need not wait for it. */
    public void prepare() throws Problem {
        pollFor(STATUS_PERIOD);
    }

    private synchronized void pollFor(Duration time) throws Problem {
        FailoverClient connection = connection();
        if (System.nanoTime() - wantedUntilNanos > STATUS_PERIOD.toNanos()) statuses.clear(); // they are out of date
        wantedUntilNanos = System.nanoTime() + time.toNanos();
        notifyAll();
        if (!threads.isEmpty()) return;
        start("status", () -> {
            try (Survey survey = new Survey(connection.surveyor())) {
                repeat(STATUS_PERIOD, () -> survey(survey, connection.cluster().endpoints()));
            }
        });
        start("metrics", () -> repeat(METRICS_PERIOD, () -> scrape(connection)));
    }

    private void repeat(Duration period, Scheduler.Work poll) throws InterruptedException {
        while (true) {
            synchronized (this) {
                while (System.nanoTime() - wantedUntilNanos > 0) wait();
            }
            poll.run();
            Thread.sleep(period);
        }
    }

    private void start(String name, Scheduler.Work polls) {
        threads.add(new SystemScheduler().start(name, this::failed, polls));
    }

    private synchronized void failed(String message, Throwable bug) {
        log.error(message, bug);
        fault = message + ": the console's output has the details";
        notifyAll();
    }

    /** The latest status, after waiting for the first. */
    synchronized Statuses statuses() throws Problem {
        pollFor(INTEREST);
        long deadline = System.nanoTime() + FIRST_STATUS_NANOS_MAX;
        try {
            while (statuses.isEmpty() && fault == null && System.nanoTime() < deadline) {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
        if (fault != null || statuses.isEmpty()) {
            throw new Problem(Problem.Kind.UNAVAILABLE, fault == null ? "no member has answered yet" : fault);
        }
        return new Statuses(statuses.getLast(), statuses.size() > 1 ? statuses.getFirst() : null);
    }

    List<Contract.ClusterEvent> events() {
        return events.list();
    }

    /** The requests and their latency over time. */
    public Contract.Series series() throws Problem {
        pollFor(INTEREST);
        return rates.series();
    }

    private void survey(Survey survey, List<String> given) throws InterruptedException {
        ClusterStatus status = null;
        String unusable = null;
        try {
            status = survey.ask();
            // On a busy host, the first look may spend its time on this process's own start.
            if (reached.isEmpty()
                    && status.members().stream().anyMatch(each -> each.state() == MemberStatus.State.STALLED))
                status = survey.ask();
            status = status.trustingPeers(each -> reached.contains(each.id()) || given.contains(each.endpoint()));
            status.members().stream().filter(each -> each.sample() != null).forEach(each -> reached.add(each.id()));
            events.add(status);
        } catch (CommandFailure files) {
            unusable = Log.describe(files);
        }
        synchronized (this) {
            fault = unusable;
            if (status != null) statuses.add(status);
            if (statuses.size() > STATUSES_MAX) statuses.remove();
            notifyAll();
        }
    }

    private void scrape(FailoverClient connection) throws InterruptedException {
        List<MemberStatus> members;
        synchronized (this) {
            while (statuses.isEmpty()) wait();
            members = statuses.getLast().members();
        }
        Map<Long, Scrape> pages = new HashMap<>();
        for (MemberStatus member : members) {
            Scrape page = member.sample() == null ? null : metrics(connection, member);
            if (page != null) pages.put(member.id(), page);
        }
        rates.add(Instant.now(), pages);
    }

    private static @Nullable Scrape metrics(FailoverClient connection, MemberStatus member)
            throws InterruptedException {
        try {
            ChannelSettings transport = connection.surveyor().transport(member.endpoint());
            return Scrape.of(HttpPage.get(transport, "/metrics", METRICS_PERIOD.toNanos() / 2));
        } catch (IOException | CommandFailure _) {
            return null; // the chart shows the others, and the status says what is wrong with this one
        }
    }

    @Override
    public synchronized void close() {
        threads.forEach(Scheduler.Task::interrupt);
    }
}
