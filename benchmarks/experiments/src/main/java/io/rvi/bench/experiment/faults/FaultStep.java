package io.rvi.bench.experiment.faults;

/**
 * A fault trial and its place in a run.
 *
 * @param cell the name of the trial's cell
 * @param fork the repetition, from 0
 */
public record FaultStep(String cell, int fork, FaultTrialPlan plan) {}
