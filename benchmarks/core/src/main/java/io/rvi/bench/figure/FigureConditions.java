package io.rvi.bench.figure;

import org.jspecify.annotations.Nullable;

/**
 * The conditions of one figure, all taken from its own run. Text beside a figure is worded from
 * this value, so that it cannot describe another run.
 *
 * @param design null if the figure belongs to no cluster that rvi planned
 * @param against what a ratio or a difference is relative to; null for other figures
 * @param processor the CPU model of the nodes' machine; empty if they had several or it is unknown
 * @param load such as {@code 500 appends/s}; empty if none applies
 * @param sample null if the figure has no value, or is theoretical or a setting
 */
public record FigureConditions(
    @Nullable MeasuredDesign design,
    @Nullable MeasuredDesign against,
    String processor,
    String load,
    @Nullable Sample sample) {}
