package io.binnacle.base;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import org.jetbrains.kotlinx.lincheck.Actor;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionResult;
import org.jetbrains.kotlinx.lincheck.execution.ExecutionScenario;
import org.jetbrains.lincheck.LincheckAssertionError;
import org.jetbrains.lincheck.datastructures.ManagedStrategyGuaranteeKt;
import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.verifier.Verifier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a few threads under Lincheck's model checker, which switches between them where they touch shared memory. It
 * tries the schedules with the fewest switches first, and the same ones each time. A failure prints its schedule.
 */
public final class Interleavings {

    /** The first schedule includes the time to instrument classes, which is long on a busy machine. */
    private static final long SCHEDULE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(3);

    /**
     * Lincheck takes a loop with this many rounds for a wait, and switches threads. If an ordinary loop is that long,
     * every race after it takes one more switch to find. For the same reason, Lincheck must not guess at waits.
     */
    private static final int WAIT_ROUNDS = 33;

    /** It takes one with this many for a hang. */
    private static final int HANG_ROUNDS = 200;

    /** Code that shares nothing of interest. Lincheck does not look into it, nor into what it calls. */
    private static final List<String> UNWATCHED =
            List.of("org.slf4j.", "ch.qos.", "com.google.protobuf.", "io.binnacle.api.", "io.binnacle.base.");

    // Lincheck makes Run and Judge by reflection, so they meet here.
    private static volatile @Nullable Callable<Race> current;
    private static volatile @Nullable Run latest;
    private static final AtomicReference<@Nullable Throwable> FAILURE = new AtomicReference<>();
    private static final AtomicInteger JUDGED = new AtomicInteger();

    private Interleavings() {}

    /** The work of one thread, or a check. */
    public interface Step {
        void run() throws Exception;
    }

    /**
     * What each thread does, and the check that runs alone once all of them have ended. Only the check may use AssertJ,
     * whose objects Lincheck cannot compare.
     */
    public record Race(List<Step> threads, Step check) {}

    /**
     * Fails if a thread throws or hangs, or the check fails, in one of this many schedules.
     *
     * @param setUp makes new objects for each schedule, and must do the same each time
     */
    public static void explore(int schedules, Callable<Race> setUp) throws Exception {
        explore(schedules, name -> false, setUp);
    }

    /**
     * The same, but with fewer places to switch, so that the search reaches schedules with more switches.
     *
     * @param atomic takes the canonical name of a class, and says whether each call of it is one step, as each call of
     *     the simulated disk is. Lincheck sees nothing within such a step, not even a monitor
     */
    public static synchronized void explore(int schedules, Predicate<String> atomic, Callable<Race> setUp)
            throws Exception {
        current = setUp;
        FAILURE.set(null);
        JUDGED.set(0);
        ModelCheckingOptions options = new ModelCheckingOptions()
                .iterations(0)
                .addCustomScenario(scenario(setUp.call().threads().size()))
                .invocationsPerIteration(schedules)
                .minimizeFailedScenario(false)
                .verifier(Judge.class)
                .enableAwaitLoopsAnalysis(false)
                .loopIterationsBeforeThreadSwitch(WAIT_ROUNDS)
                .loopBound(HANG_ROUNDS)
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(Interleavings::isUnwatched)
                        .allMethods()
                        .ignore())
                .addGuarantee(ManagedStrategyGuaranteeKt.forClasses(
                                name -> name.startsWith("io.binnacle.io.sim.") || atomic.test(name))
                        .allMethods()
                        .treatAsAtomic());
        options.invocationTimeout$lincheck(SCHEDULE_MILLIS_MAX); // Lincheck has no public setting for it
        try {
            options.check(Run.class);
        } catch (LincheckAssertionError schedule) {
            Throwable why = FAILURE.get();
            if (why == null) throw schedule;
            throw new AssertionError(
                    "schedule %s of %d: %s%n%s".formatted(JUDGED, schedules, why, schedule.getMessage()), why);
        }
    }

    private static boolean isUnwatched(String name) {
        return !name.startsWith(Interleavings.class.getName())
                && UNWATCHED.stream().anyMatch(name::startsWith);
    }

    private static ExecutionScenario scenario(int threads) throws NoSuchMethodException {
        Method thread = Run.class.getMethod("thread", int.class);
        List<List<Actor>> actors = new ArrayList<>();
        for (int number = 0; number < threads; number++) actors.add(List.of(new Actor(thread, List.of(number))));
        return new ExecutionScenario(List.of(), actors, List.of(), null);
    }

    /** One schedule of the current race. Only Lincheck calls it. */
    public static final class Run {
        private final Race race;
        private @Nullable Throwable thrown;

        public Run() throws Exception {
            race = Check.present(current).call();
            latest = this;
        }

        public void thread(int number) throws Exception {
            try {
                race.threads().get(number).run();
            } catch (Exception | Error failed) { // Lincheck takes it for a mere result
                if (thrown == null) thrown = failed;
                throw failed;
            }
        }
    }

    /** Runs the check after each schedule, where Lincheck does not watch. Only Lincheck calls it. */
    public static final class Judge implements Verifier {
        public Judge(Class<?> unused) {}

        @Override
        public boolean verifyResults(ExecutionScenario scenario, ExecutionResult results) {
            Run run = Check.present(latest);
            JUDGED.incrementAndGet();
            FAILURE.set(run.thrown);
            try {
                if (run.thrown == null) run.race.check().run();
            } catch (Exception | AssertionError failed) {
                FAILURE.set(failed);
            }
            return FAILURE.get() == null;
        }
    }
}
