/**
 * What notices lost or damaged data and a full store, and what then stops the member or mends it.
 *
 * <p>Start at {@code guard.AmnesiaGuard}. Its agents run on the core thread. The group stands on {@code replication}
 * and {@code state}, and knows no gRPC service.
 */
@NullMarked
package io.binnacle.member.safety;

import org.jspecify.annotations.NullMarked;
