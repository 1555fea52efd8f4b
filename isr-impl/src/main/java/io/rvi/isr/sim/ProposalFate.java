package io.rvi.isr.sim;

/** What happens to a leader's proposal in a script. */
enum ProposalFate {
  /** It is applied, and the leader receives the response. */
  APPLIED,
  /** It is applied, but the response is still in flight. */
  APPLIED_UNHEARD,
  /** It is applied, but the response is lost. */
  APPLIED_LOST,
  /** It has not reached ZooKeeper yet. */
  UNDER_WAY
}
