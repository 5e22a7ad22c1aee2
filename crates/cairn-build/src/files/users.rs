//! Names of users and groups, looked up in the files of a stage.
//!
//! `/etc/passwd` holds `name:password:uid:gid:…`, `/etc/group` holds
//! `name:password:gid:…`. Links are followed inside the stage, nothing of the host is
//! read.

use std::io;

use cairn_core::plan::{Account, Id};
use cairn_core::text::lossy;

use super::Error;
use crate::owner::Owner;
use crate::view::View;

/// The largest such file that is read.
const LIMIT: u64 = 1 << 20;

/// The numbers of `account` in the stage that `view` shows. Without a group it is
/// the one of the user's line, otherwise 0.
pub fn resolve(account: &Account, view: &View) -> Result<Owner, Error> {
    // The common case reads nothing.
    if let (Id::Number(user), Some(Id::Number(group))) = (&account.user, &account.group) {
        return Ok((*user, *group));
    }
    let passwd = read(view, b"etc/passwd")?;
    let mut own = lines(&passwd).filter(|line| is_of(&account.user, line));
    let line = own.find_map(|(uid, fields)| Some((uid, fields.get(3)?.parse().ok()?)));
    let uid = match (&account.user, line) {
        (Id::Number(uid), _) => *uid,
        (Id::Name(_), Some((uid, _))) => uid,
        (Id::Name(name), None) => return Err(Error::NoUser(name.clone())),
    };
    let gid = match &account.group {
        None => line.map_or(0, |(_, gid)| gid),
        Some(Id::Number(gid)) => *gid,
        Some(Id::Name(name)) => {
            let groups = read(view, b"etc/group")?;
            lines(&groups)
                .find(|(_, fields)| name == fields[0])
                .ok_or_else(|| Error::NoGroup(name.clone()))?
                .0
        }
    };
    Ok((uid, gid))
}

/// All groups of `account`, whose own one is `gid`. As in BuildKit `/etc/group` is asked only
/// if the account names no group.
pub fn groups(account: &Account, gid: u32, view: &View) -> io::Result<Vec<u32>> {
    let mut groups = Vec::new();
    if account.group.is_none() {
        let passwd = read(view, b"etc/passwd")?;
        let name = match &account.user {
            Id::Name(name) => Some(name.as_str()),
            id => lines(&passwd).find(|line| is_of(id, line)).map(|(_, fields)| fields[0]),
        };
        let more = read(view, b"etc/group")?;
        let has_it = |members: &&str| members.split(',').any(|member| Some(member) == name);
        groups
            .extend(lines(&more).filter(|(_, fields)| fields.get(3).is_some_and(has_it)).map(|(gid, _)| gid));
    }
    if !groups.contains(&gid) {
        groups.push(gid);
    }
    Ok(groups)
}

/// The home directory of a user, as container runtimes set `HOME`: `/` if the stage
/// does not know the user, and nothing if it knows no home of his.
pub fn home(uid: u32, view: &View) -> io::Result<String> {
    let passwd = read(view, b"etc/passwd")?;
    let line = lines(&passwd).find(|(number, _)| *number == uid);
    Ok(line.map_or("/", |(_, fields)| fields.get(5).copied().unwrap_or_default()).to_owned())
}

fn read(view: &View, path: &[u8]) -> io::Result<String> {
    match view.lookup(path, true)? {
        Some(node) if node.meta.is_file() => Ok(lossy(&view.read(&node, LIMIT)?)),
        _ => Ok(String::new()),
    }
}

/// The lines of such a file whose third field is a number: that number, and all fields.
fn lines(text: &str) -> impl Iterator<Item = (u32, Vec<&str>)> {
    text.lines()
        .map(|line| Vec::from_iter(line.split(':')))
        .filter_map(|fields| Some((fields.get(2)?.parse().ok()?, fields)))
}

/// Whether a line is the one that `id` names.
fn is_of(id: &Id, (number, fields): &(u32, Vec<&str>)) -> bool {
    match id {
        Id::Number(id) => id == number,
        Id::Name(name) => name == fields[0],
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PASSWD: &str = "# comment\nroot:x:0:0:r:/root:/bin/sh\nbad:x:y:1::\nann:x:7:70::/:\n";

    #[test]
    fn a_line_is_found_by_name_or_number() {
        let find =
            |id| lines(PASSWD).find(|line| is_of(&id, line)).map(|(uid, fields)| (uid, fields[0], fields[3]));
        assert_eq!(find(Id::Name("ann".into())), Some((7, "ann", "70")));
        assert_eq!(find(Id::Number(7)), Some((7, "ann", "70")));
        assert_eq!(find(Id::Name("bad".into())), None);
    }
}
