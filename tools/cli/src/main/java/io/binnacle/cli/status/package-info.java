/**
 * {@code binnacle status} and {@code binnacle doctor}: they print what {@code client.status} observes and
 * {@code client.diagnosis} makes of it.
 *
 * <p>Entry points: {@link io.binnacle.cli.status.StatusCommand} and {@link io.binnacle.cli.status.DoctorCommand}.
 * Owning thread: the one that runs the program. No rule belongs here.
 */
@NullMarked
package io.binnacle.cli.status;

import org.jspecify.annotations.NullMarked;
