//! Checking many signatures on all CPUs.

use std::thread;

/// Fewer items than this are not worth a thread.
const LEAST_PER_THREAD: usize = 4;

/// Applies `work` to every item. The results are in the order of the items.
pub fn map<T: Sync, R: Send>(items: &[T], work: impl Fn(&T) -> R + Sync) -> Vec<R> {
    let run = |chunk: &[T]| chunk.iter().map(&work).collect::<Vec<R>>();
    if items.len() <= LEAST_PER_THREAD {
        return run(items);
    }
    let cpus = thread::available_parallelism().map_or(1, usize::from);
    let chunks = items.chunks(items.len().div_ceil(cpus).max(LEAST_PER_THREAD));
    thread::scope(|scope| {
        let threads: Vec<_> = chunks.map(|chunk| scope.spawn(move || run(chunk))).collect();
        threads.into_iter().flat_map(|thread| thread.join().expect("the work does not panic")).collect()
    })
}
