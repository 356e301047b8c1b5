/**
 * When things are due: cron schedules and pauses between retries.
 *
 * <p>Entry points: {@link io.binnacle.etcdbrctl.schedule.Schedule} and {@link io.binnacle.etcdbrctl.schedule.Backoff}.
 * Both are immutable. This package must not read a clock or start a thread.
 */
@NullMarked
package io.binnacle.etcdbrctl.schedule;

import org.jspecify.annotations.NullMarked;
