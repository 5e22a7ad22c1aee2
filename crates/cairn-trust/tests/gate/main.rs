//! The rules of the gate and the judge, on small trees with real signatures.

mod bad_news;
mod current;
mod freshness;
mod memory;
mod older;
mod pins;
mod platforms;
mod published;
mod removed;
mod team;
