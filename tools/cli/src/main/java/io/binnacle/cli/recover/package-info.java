/**
 * {@code binnacle recover}: makes a cluster of one from the directory of a stopped survivor.
 *
 * <p>Entry point: {@link io.binnacle.cli.recover.RecoverCommand}. Owning thread: the one that runs the program.
 * {@code Survivor} and {@code PeerLiveness} observe, {@code RecoveryCheck} judges, and only {@code Recovery} writes.
 * Only this package of the module may use {@code server/member}, and only to read members and to apply entries.
 */
@NullMarked
package io.binnacle.cli.recover;

import org.jspecify.annotations.NullMarked;
