//! The rules of the gate and the judge, on small trees with real signatures.

mod bad_news;
mod current;
mod destination;
mod freshness;
mod memory;
mod older;
mod past;
mod pins;
mod platforms;
mod podman;
mod published;
mod removed;
mod team;
mod unsigned;
mod witnesses;
