//! The rules at their edges, on ledgers in memory. `tools/mutants/rules` shows what these tests have to notice.

mod counting;
mod disputes;
mod files;
mod ledger;
mod snapshots;
mod verdicts;
