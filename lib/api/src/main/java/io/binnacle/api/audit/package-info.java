/**
 * The audit log's format. A member writes {@code AuditRecord}s, {@code AuditLines} reads them back, and
 * {@code AuditSearch} joins the lines of several members.
 *
 * <p>The package owns no thread, and knows neither a member nor a cluster.
 */
@NullMarked
package io.binnacle.api.audit;

import org.jspecify.annotations.NullMarked;
