//! What an image is built from and what is built from it, as a picture whose names are links.

use super::html::{self, escape};
use cairn_core::tree::Name;
use std::fmt::Write;

const ROW: usize = 30;
const BOX: usize = 200;
const GAP: usize = 90;

/// The picture, and the same as two lists for a screen that is too narrow for it.
pub fn html(name: &Name, needs: &[Name], used_by: &[&Name], known: &dyn Fn(&Name) -> bool) -> String {
    let item = |name: &Name| {
        if known(name) { html::link(&format!("../../{name}/"), name.as_str()) } else { name.to_string() }
    };
    let list =
        |items: Vec<String>| if items.is_empty() { "no other package".to_owned() } else { items.join(", ") };
    format!(
        "{}<dl class=\"narrow\"><dt>Built from</dt><dd>{}</dd><dt>Used by</dt><dd>{}</dd></dl>\n",
        svg(name, needs, used_by, known),
        list(needs.iter().map(item).collect()),
        list(used_by.iter().copied().map(item).collect())
    )
}

fn svg(name: &Name, needs: &[Name], used_by: &[&Name], known: &dyn Fn(&Name) -> bool) -> String {
    let left: Vec<&Name> = needs.iter().collect();
    let rows = left.len().max(used_by.len()).max(1);
    let height = rows * ROW + 10;
    let width = 3 * BOX + 2 * GAP;
    let middle = height / 2;
    let mut out = format!(
        "<div class=\"picture\"><svg viewBox=\"0 0 {width} {height}\" role=\"img\" \
         aria-label=\"{} packages below {name}, {} above it\">\n",
        left.len(),
        used_by.len()
    );
    side(&mut out, &left, 0, (BOX, BOX + GAP), middle, height, known);
    side(&mut out, used_by, 2 * (BOX + GAP), (2 * (BOX + GAP), 2 * BOX + GAP), middle, height, known);
    label(&mut out, BOX + GAP, middle, name.as_str(), "self", None);
    out.push_str("</svg></div>\n");
    out
}

/// One column of names, each with a line from its edge to the one in the middle.
fn side(
    out: &mut String,
    names: &[&Name],
    x: usize,
    (from, to): (usize, usize),
    middle: usize,
    height: usize,
    known: &dyn Fn(&Name) -> bool,
) {
    let top = (height - names.len() * ROW) / 2 + ROW / 2;
    for (row, name) in names.iter().enumerate() {
        let y = top + row * ROW;
        let bend = usize::midpoint(from, to);
        let _ = writeln!(out, "<path d=\"M{from} {y} C{bend} {y} {bend} {middle} {to} {middle}\"/>");
        label(out, x, y, name.as_str(), "", known(name).then(|| format!("../../{name}/")));
    }
}

fn label(out: &mut String, x: usize, y: usize, text: &str, class: &str, link: Option<String>) {
    let shape = format!(
        "<g class=\"{class}\"><rect x=\"{x}\" y=\"{}\" width=\"{BOX}\" height=\"{}\" rx=\"5\"/><text x=\"{}\" y=\"{}\">{}</text></g>",
        y - ROW / 2 + 3,
        ROW - 6,
        x + BOX / 2,
        y + 4,
        escape(text)
    );
    let _ = match link {
        Some(link) => writeln!(out, "<a href=\"{}\">{shape}</a>", escape(&link)),
        None => writeln!(out, "{shape}"),
    };
}
