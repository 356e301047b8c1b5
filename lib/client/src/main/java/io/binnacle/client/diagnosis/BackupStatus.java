package io.binnacle.client.diagnosis;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster's backups.
 *
 * @param source the backup processes that were asked
 * @param age how much time a restore would lose; null if that is unknown
 * @param problem empty if there is none
 */
public record BackupStatus(String source, @Nullable Duration age, String problem) {}
