/**
 * A tool's connection to a cluster.
 */
@NullMarked
package io.binnacle.toolkit.cluster;

import org.jspecify.annotations.NullMarked;
