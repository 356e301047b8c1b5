@NullMarked
package io.binnacle.jsonapi;

import org.jspecify.annotations.NullMarked;
