/** Tests for this package. */
@NullMarked
package io.binnacle.member.service;

import org.jspecify.annotations.NullMarked;
