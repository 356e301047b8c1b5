/**
 * The incidents for which etcd's operators are paged, played on three members under load.
 *
 * <p>Entry point: {@link io.binnacle.prove.incidents.IncidentsProof}. Each {@code Scene} belongs to the thread that
 * plays it; its {@code PacedRequests} and its bad clients have virtual threads. Members are seen only as clients and
 * operators see them.
 */
@NullMarked
package io.binnacle.prove.incidents;

import org.jspecify.annotations.NullMarked;
