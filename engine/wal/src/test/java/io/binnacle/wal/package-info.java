/**
 * WAL tests covering real etcd files, corruption, and crashes at every step, plus fixtures for other modules' tests.
 */
@NullMarked
package io.binnacle.wal;

import org.jspecify.annotations.NullMarked;
