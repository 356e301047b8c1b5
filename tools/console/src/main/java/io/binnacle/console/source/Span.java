package io.binnacle.console.source;

/** Revisions that can all be shown. */
public record Span(long first, long last, Origin from) {}
