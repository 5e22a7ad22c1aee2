//! How a library tells the user what it does, without printing.

/// Receives messages while an operation runs.
pub trait Report {
    /// Progress or a remark, for standard error.
    fn note(&self, text: &str);

    /// Something that the user should act on.
    fn warn(&self, text: &str) {
        self.note(&format!("Warning: {text}"));
    }
}

impl<F: Fn(&str)> Report for F {
    fn note(&self, text: &str) {
        self(text);
    }
}
