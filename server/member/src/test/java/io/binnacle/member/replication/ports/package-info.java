/** Tests for this package. */
@NullMarked
package io.binnacle.member.replication.ports;

import org.jspecify.annotations.NullMarked;
