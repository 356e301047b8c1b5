/**
 * What a Binnacle member reports about itself beyond etcd's API, and the JSON form in which the tools read it.
 *
 * <p>Entry point: {@link io.binnacle.api.status.AutopilotStatus}. The records are immutable. Members and clients both
 * use them, so they must depend on neither.
 */
@NullMarked
package io.binnacle.api.status;

import org.jspecify.annotations.NullMarked;
