/**
 * Fits the process into its memory limit, and lets its heap follow the load. Embedded members use none of this.
 */
@NullMarked
package io.binnacle.etcd.memory;

import org.jspecify.annotations.NullMarked;
