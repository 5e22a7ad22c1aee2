//! Which releases are fixes, and to which other branches a package may move, according to `branches.tsv`.

use cairn_core::branches::{FILE, Schedule, Updates, is_on_branch};
use cairn_core::date::{self, Date};

/// What the table says about one source. The default says nothing.
#[derive(Clone, Copy, Default)]
pub(super) struct Support<'a> {
    pub schedule: Option<&'a Schedule>,
    /// In seconds since 1970.
    pub now: i64,
}

impl Support<'_> {
    /// The branch of `version`, or `guess` if the table has no row.
    pub fn branch(self, version: &str, guess: &str) -> String {
        self.schedule.map_or_else(|| guess.to_owned(), |schedule| schedule.branch_name(version))
    }

    /// A remark on why the package should not move from one version to the other. `None` if it may.
    pub fn objection(self, from: &str, to: &str) -> Option<String> {
        let schedule = self.schedule?;
        let branch = schedule.branch_name(from);
        if is_on_branch(to, &branch) {
            return None;
        }
        let (now, new) = (Date(self.now), schedule.branch(to));
        let reason = match (schedule.branch(from).and_then(|old| old.end), new.and_then(|new| new.end)) {
            _ if schedule.updates == Updates::Fixes => format!("{FILE} keeps the package on branch {branch}"),
            // A branch without a date is taken to be supported today.
            (old_end, Some(end)) if end < old_end.unwrap_or(now) => {
                format!("its end of support, {}, comes before that of {branch}", date::show(end.0))
            }
            // It may be a short-lived branch, as most of Java's are.
            (Some(end), _) if new.is_none() && end > now => {
                format!(
                    "{FILE} does not list its branch, and {branch} is supported until {}",
                    date::show(end.0)
                )
            }
            _ => return None,
        };
        Some(format!("{to} is not proposed: {reason}"))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use cairn_core::branches::Branches;

    #[test]
    fn no_update_shortens_the_support() {
        for (row, to, is_allowed) in [
            ("all\t1=2030-01-01 2=2031-01-01", "2.0", true),
            ("all\t1=2030-01-01 2=2030-01-01", "2.0", true),
            ("all\t1=2030-01-01 2=2029-01-01", "2.0", false),
            ("all\t1=2030-01-01 2", "2.0", true),
            ("all\t1=2030-01-01", "2.0", false),
            ("all\t1=2020-01-01", "2.0", true),
            ("all\t1", "2.0", true),
            ("all\t1 2=2020-01-01", "2.0", false),
            ("fixes\t1 2", "2.0", false),
            ("fixes\t1=2020-01-01", "1.9", true),
            ("fixes\t*", "2.0", true),
        ] {
            let table = Branches::parse(&format!("core/x\t{row}")).expect("a table");
            let schedule = table.schedule(&"core/x".parse().expect("a name"));
            let support = Support { schedule, now: date::parse("2027-01-01").expect("a date").0 };
            assert_eq!(support.objection("1.0", to).is_none(), is_allowed, "{row}");
        }
    }
}
