/** Tests for this package. */
@NullMarked
package io.binnacle.member.serving.service;

import org.jspecify.annotations.NullMarked;
