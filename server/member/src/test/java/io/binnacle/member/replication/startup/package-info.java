/** Tests for the data directory. The tests of {@code consensus} start whole members. */
@NullMarked
package io.binnacle.member.replication.startup;

import org.jspecify.annotations.NullMarked;
