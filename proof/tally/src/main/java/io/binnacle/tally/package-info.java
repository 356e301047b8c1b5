/**
 * The count of tests that ends {@code mvn verify} and {@code .ci/run}.
 *
 * <p>Entry point: {@link io.binnacle.tally.Tally}. Owning thread: the one that counts. Must not depend on anything but
 * the JDK.
 */
@NullMarked
package io.binnacle.tally;

import org.jspecify.annotations.NullMarked;
