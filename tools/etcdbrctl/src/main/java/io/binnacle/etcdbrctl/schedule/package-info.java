/**
 * When things are due and what runs them: cron schedules, pauses between retries, and the writer's threads.
 *
 * <p>Entry points: {@link io.binnacle.etcdbrctl.schedule.Schedule} and {@link io.binnacle.etcdbrctl.schedule.Backoff},
 * which are immutable. Only {@code SystemScheduler} may read a clock or start a thread.
 */
@NullMarked
package io.binnacle.etcdbrctl.schedule;

import org.jspecify.annotations.NullMarked;
