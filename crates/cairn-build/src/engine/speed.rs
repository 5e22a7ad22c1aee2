//! How fast this machine is beside that of `times.tsv`. Two CPUs of one name can differ by a factor of two.

use std::sync::Mutex;

use cairn_core::digest::Digest;
use cairn_core::store::Store;

/// CPU seconds that count as having taken just the expected time, so that one tiny package decides nothing.
const ASSUMED: f64 = 20.0;
/// Earlier packages count for no more CPU seconds than this, so that the factor follows a change of the machine.
const REMEMBERED: f64 = 3600.0;

/// The CPU seconds that packages took here, and those that they were expected to take. CPU time, unlike wall time,
/// does not depend on what else was running.
#[derive(Debug)]
pub struct Speed {
    pub(super) key: Digest,
    seconds: Mutex<(f64, f64)>,
}

impl Speed {
    pub(super) fn load(store: &Store, key: Digest) -> Speed {
        let read = || {
            let text = store.get_parsed::<String>(&key).ok()??;
            let (here, expected) = text.split_once(' ')?;
            Some((here.parse().ok()?, expected.parse().ok()?))
        };
        Speed { key, seconds: Mutex::new(read().unwrap_or_default()) }
    }

    /// How many times longer things take here.
    pub fn factor(&self) -> f64 {
        let (here, expected) = *self.seconds.lock().expect("no panic while it is held");
        (here + ASSUMED) / (expected + ASSUMED)
    }

    pub(super) fn learn(&self, store: &Store, here: f64, expected: f64) {
        let mut seconds = self.seconds.lock().expect("no panic while it is held");
        let weight = (REMEMBERED / seconds.1).min(1.0);
        *seconds = (seconds.0 * weight + here, seconds.1 * weight + expected);
        // It is only for estimates.
        let _ = store.put_step(&self.key, format!("{} {}", seconds.0, seconds.1).as_bytes());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_first_packages_calibrate_this_build_and_the_next() {
        let home = std::env::temp_dir().join(format!("cairn-speed-{}", std::process::id()));
        let (store, key) = (Store::open(&home).expect("it opens"), Digest::of(b"speed"));
        let speed = Speed::load(&store, key);
        assert_eq!(speed.factor(), 1.0);
        speed.learn(&store, 380.0, 180.0);
        assert_eq!([speed.factor(), Speed::load(&store, key).factor()], [2.0; 2]);
        std::fs::remove_dir_all(home).expect("it is ours");
    }
}
