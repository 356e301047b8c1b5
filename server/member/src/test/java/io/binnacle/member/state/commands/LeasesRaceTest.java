package io.binnacle.member.state.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.backend.ModelBackend;
import io.binnacle.base.Check;
import io.binnacle.base.Interleavings;
import io.binnacle.base.Interleavings.Race;
import io.binnacle.base.Interleavings.Step;
import io.binnacle.base.RaceTest;
import io.binnacle.member.state.commands.Leases.Renewal;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/**
 * Event loops renew a lease while the apply agent expires it or hands it over. A renewal that was acknowledged is never
 * followed by expiry before the new time to live has passed.
 */
@RaceTest
class LeasesRaceTest {

    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
    private static final long ID = 1;
    private static final long TTL_SECONDS = 10;
    private static final long TERM = 2;

    /** A leader with one lease that ends at second 10. */
    private static final class Leader {
        final Leases leases;
        /** The latest time that a client was promised. */
        final AtomicLong promisedNanos = new AtomicLong();

        Leader() {
            ModelBackend backend = new ModelBackend();
            leases = Leases.restore(backend, 1, new MemberCounts());
            leases.promote(0, 0);
            leases.grant(ID, TTL_SECONDS, 0);
            backend.entryApplied(1, TERM);
        }

        /** A loop that has read this second from the clock, however long ago. */
        Step renewal(long second) {
            return () -> {
                if (leases.renew(ID, second * SECOND) instanceof Renewal.Renewed(long ttlSeconds)) {
                    promisedNanos.accumulateAndGet((second + ttlSeconds) * SECOND, Math::max);
                }
            };
        }

        void keepsItsPromise() {
            assertThat(leases.takeExpired(1, promisedNanos.get() - 1))
                    .as("expired before the promised time")
                    .isEmpty();
            assertThat(leases.takeExpired(1, 60 * SECOND)).containsExactly(ID);
        }
    }

    /** The member hands its office over at second 9, and gets it back with the same times. */
    private static final class Office {
        private final Leases leases;

        Office(Leases leases) {
            this.leases = leases;
        }

        void leave() {
            leases.expectHandover(TERM);
            leases.demote(TERM, 9 * SECOND);
        }

        void resume() {
            leases.promote(SECOND, 9 * SECOND);
            leases.resume(Check.present(leases.takeHandover()), 9 * SECOND);
        }
    }

    @Test
    void aLeaseIsEitherRenewedOrGivenToTheRevoker() throws Exception {
        Interleavings.explore(300, () -> {
            Leader leader = new Leader();
            List<Long> expired = new ArrayList<>();
            Step apply = () -> expired.addAll(leader.leases.takeExpired(1, 10 * SECOND));
            return new Race(List.of(apply, leader.renewal(8), leader.renewal(9)), () -> {
                assertThat(leader.promisedNanos.get() > 0)
                        .as("renewed, though the revoker got %s", expired)
                        .isEqualTo(expired.isEmpty());
                leader.keepsItsPromise();
            });
        });
    }

    @Test
    void aHandOverPassesOnEveryRenewalThatWasAcknowledged() throws Exception {
        Interleavings.explore(300, () -> {
            Leader leader = new Leader();
            Office office = new Office(leader.leases);
            return new Race(List.of(office::leave, leader.renewal(8)), () -> {
                office.resume();
                leader.keepsItsPromise();
            });
        });
    }

    @Test
    void theTimesOfAnEarlierLeaderShortenNoRenewal() throws Exception {
        Interleavings.explore(300, () -> {
            Leader leader = new Leader();
            Office office = new Office(leader.leases);
            office.leave();
            return new Race(List.of(office::resume, leader.renewal(9)), leader::keepsItsPromise);
        });
    }

    /** This takes three switches, which the search reaches only if leaving and resuming are one step each. */
    @Test
    void aRenewalThatOutlastsATermIsKeptOrRefused() throws Exception {
        Interleavings.explore(1_000, Office.class.getCanonicalName()::equals, () -> {
            Leader leader = new Leader();
            Office office = new Office(leader.leases);
            Lease lease = Check.present(leader.leases.find(ID));
            Step apply = () -> { // Lincheck does not see the monitors within an atomic step
                synchronized (lease) {
                    office.leave();
                }
                synchronized (lease) {
                    office.resume();
                }
            };
            return new Race(List.of(apply, leader.renewal(8)), leader::keepsItsPromise);
        });
    }

    @Test
    void aCallerWhoWaitsForTheRevocationIsToldOnce() throws Exception {
        Interleavings.explore(300, () -> {
            Leases leases = new Leader().leases;
            Lease lease = Check.present(leases.find(ID));
            assertThat(leases.takeExpired(1, 10 * SECOND)).containsExactly(ID);
            AtomicInteger told = new AtomicInteger();
            Step loop = () -> lease.whenEnded(told::incrementAndGet);
            return new Race(List.of(lease::end, loop), () -> assertThat(told).hasValue(1));
        });
    }
}
