//! The layout of the picture that shows what an image is built from, and what is built from it.

use super::{Entry, Pages};
use cairn_core::tree::Name;

const ROW: usize = 30;
const GAP: usize = 90;
pub const BOX: usize = 200;
pub const WIDTH: usize = 3 * BOX + 2 * GAP;

/// Three columns.
pub struct Picture<'a> {
    pub height: usize,
    pub needs: Vec<Label<'a>>,
    pub centre: Label<'a>,
    pub users: Vec<Label<'a>>,
}

/// A box with a name, placed by the middle of its left edge.
pub struct Label<'a> {
    pub name: &'a Name,
    pub has_page: bool,
    pub x: usize,
    pub y: usize,
}

impl<'a> Picture<'a> {
    pub fn new(entry: &'a Entry, users: &[&'a Name], pages: &Pages<'_>) -> Picture<'a> {
        let height = entry.needs.len().max(users.len()).max(1) * ROW + 10;
        let label = |name: &'a Name, x, y| Label { name, has_page: pages.contains_key(name), x, y };
        let column = |names: &[&'a Name], x| {
            let top = (height - names.len() * ROW) / 2 + ROW / 2;
            names.iter().enumerate().map(|(row, name)| label(name, x, top + row * ROW)).collect()
        };
        Picture {
            height,
            needs: column(&Vec::from_iter(&entry.needs), 0),
            centre: label(&entry.name, BOX + GAP, height / 2),
            users: column(users, 2 * (BOX + GAP)),
        }
    }

    /// The SVG path from a box to the nearer edge of the one in the centre.
    pub fn curve(&self, &Label { x, y, .. }: &Label<'_>) -> String {
        let (from, to) = if x < self.centre.x { (x + BOX, self.centre.x) } else { (x, self.centre.x + BOX) };
        let (bend, middle) = (usize::midpoint(from, to), self.centre.y);
        format!("M{from} {y} C{bend} {y} {bend} {middle} {to} {middle}")
    }
}
