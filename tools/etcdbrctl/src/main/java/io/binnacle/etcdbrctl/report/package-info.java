/**
 * How a long-running command tells of its work: metrics, a webhook and the log, joined by {@link
 * io.binnacle.etcdbrctl.report.Monitor}. Thread-safe; the webhook has a thread of its own. Never touches the cluster or
 * the store.
 */
@NullMarked
package io.binnacle.etcdbrctl.report;

import org.jspecify.annotations.NullMarked;
