package io.rvi.bench.experiment;

/**
 * What theory expects of a cell, written down before the run.
 *
 * @param metric such as {@code W}, {@code lost}, {@code outage}
 * @param basis the formula and its inputs
 */
public record Prediction(String cell, String metric, double value, String unit, String basis) {}
