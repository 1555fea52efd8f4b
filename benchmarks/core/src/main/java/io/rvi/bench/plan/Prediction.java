package io.rvi.bench.plan;

/**
 * What theory predicts for a cell, recorded before the run.
 *
 * @param metric such as {@code W} (the crashes survived), {@code lost} or {@code outage}
 * @param basis the formula and its inputs
 */
public record Prediction(String cell, String metric, double value, String unit, String basis) {}
