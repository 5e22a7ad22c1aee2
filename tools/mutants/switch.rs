
/// Appended to the mutated copy of the crate. `MUTANT` is the number of the mutant that is switched on. Each mutant
/// that would have made a difference is noted in the file `MUTANT_TRACE`.
mod switch {
    extern crate std;
    use std::io::Write;
    use std::sync::LazyLock;
    use std::sync::atomic::{AtomicBool, Ordering};
    use std::{env, format, fs::File};

    static CHOSEN: LazyLock<Option<usize>> = LazyLock::new(|| env::var("MUTANT").ok()?.parse().ok());
    static TRACE: LazyLock<Option<File>> =
        LazyLock::new(|| File::options().append(true).open(env::var("MUTANT_TRACE").ok()?).ok());
    static NOTED: [AtomicBool; 4096] = [const { AtomicBool::new(false) }; 4096];

    pub fn is_on(number: usize) -> bool {
        if let Some(mut file) = TRACE.as_ref()
            && !NOTED[number].swap(true, Ordering::Relaxed)
        {
            file.write_all(format!("{number}\n").as_bytes()).expect("the trace");
        }
        *CHOSEN == Some(number)
    }

    pub fn choose(number: usize, original: bool, mutated: bool) -> bool {
        if original != mutated && is_on(number) { mutated } else { original }
    }

    pub fn pass<E>(number: usize, check: Result<(), E>) -> Result<(), E> {
        if check.is_err() && is_on(number) { Ok(()) } else { check }
    }
}
