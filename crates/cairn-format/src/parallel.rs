//! Independent pieces of work on several threads.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::thread;

/// How many threads keep this machine busy.
pub fn cpus() -> usize {
    thread::available_parallelism().map_or(1, usize::from)
}

/// Applies `work` to every item on at most `threads` threads. Items are started, and results returned, in order.
pub fn map<'a, T: Sync, R: Send>(items: &'a [T], threads: usize, work: impl Fn(&'a T) -> R + Sync) -> Vec<R> {
    let next = AtomicUsize::new(0);
    let worker = || {
        let indexes = std::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed));
        indexes.map_while(|index| Some((index, work(items.get(index)?)))).collect::<Vec<_>>()
    };
    let mut results = thread::scope(|scope| {
        // Under a limit on processes, fewer threads do the same work.
        let spawn = |_| thread::Builder::new().spawn_scoped(scope, worker).ok();
        let helpers: Vec<_> = (1..threads.min(items.len())).map_while(spawn).collect();
        let mut results = worker();
        for helper in helpers {
            results.extend(helper.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
        }
        results
    });
    results.sort_by_key(|(index, _)| *index);
    results.into_iter().map(|(_, result)| result).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn items_run_at_the_same_time_and_results_keep_their_order() {
        let barrier = std::sync::Barrier::new(3);
        let double = |number: &u32| {
            barrier.wait();
            number * 2
        };
        assert_eq!(super::map(&[1, 2, 3, 4, 5, 6], 3, double), [2, 4, 6, 8, 10, 12]);
    }
}
