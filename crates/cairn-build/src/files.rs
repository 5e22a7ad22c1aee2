//! The files of a stage, whoever runs the build.
//!
//! ```text
//! view      trees seen as one file system        owner     who owns a file in the image
//! chain     the trees of a stage, in the store   times     which files are the same as before
//! copy      COPY and ADD: a new tree             users     names in /etc/passwd
//! layer     from a tree to a layer               checkout  the files that a definition lists
//! ```

pub mod chain;
pub mod checkout;
pub mod copy;
pub mod layer;
pub mod owner;
pub mod times;
pub mod users;
pub mod view;

use cairn_core::containerfile::ignore::BadPattern;
use cairn_core::{store, tar};

/// Why the files of a step could not be read, written or made a layer.
#[derive(Debug, thiserror::Error)]
pub enum Error {
    #[error("{0} does not exist in {1}")]
    Missing(String, String),
    #[error("{0} is an archive that cannot be unpacked as BuildKit would: {1}")]
    Archive(String, String),
    #[error("/{0} is not a directory, so nothing can be copied into it")]
    NotDirectory(String),
    #[error("/{0} is a directory and cannot be replaced by a file")]
    Directory(String),
    #[error("/{0} is a directory that was replaced by a file, and cannot become a directory again")]
    Again(String),
    #[error("/{0} is a hard link to /{1}, which is not a file of the same archive")]
    LinkTarget(String, String),
    #[error("no user {0:?} in /etc/passwd of this stage: COPY the file first, or write a number")]
    NoUser(String),
    #[error("no group {0:?} in /etc/group of this stage: COPY the file first, or write a number")]
    NoGroup(String),
    #[error("/{0} is dated before 1970, and BuildKit keeps that date in the image")]
    BeforeEpoch(String),
    #[error(
        "/{0} is there already, with the same size. BuildKit then compares the times of both files, \
         which are not the same on every machine"
    )]
    Undecided(String),
    #[error("/{0} was changed, but its size and time were not: BuildKit would leave the change out")]
    Lost(String),
    #[error(transparent)]
    Pattern(#[from] BadPattern),
    #[error(transparent)]
    Walk(#[from] tar::WalkError),
    #[error(transparent)]
    Store(#[from] store::Error),
    #[error("{0}")]
    Io(#[from] std::io::Error),
}
