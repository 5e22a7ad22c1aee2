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
