//! Keeps secrets out of a log, even if a command prints one in pieces.

pub struct Mask<'a> {
    secrets: &'a [Vec<u8>],
    /// The end of the output so far, if it may be the beginning of a secret.
    held: Vec<u8>,
}

impl<'a> Mask<'a> {
    pub fn new(secrets: &'a [Vec<u8>]) -> Mask<'a> {
        Mask { secrets, held: Vec::new() }
    }

    /// What can be written now that `piece` has arrived. An empty piece is the end of the output.
    pub fn pass(&mut self, piece: &[u8]) -> Vec<u8> {
        if self.secrets.is_empty() {
            return piece.to_vec();
        }
        let text = [&self.held, piece].concat();
        let (mut rest, mut passed) = (text.as_slice(), Vec::new());
        while let [byte, after @ ..] = rest {
            if !piece.is_empty() && self.secrets.iter().any(|secret| secret.starts_with(rest)) {
                break;
            }
            let longest = self.secrets.iter().filter(|secret| rest.starts_with(secret)).map(Vec::len).max();
            if let Some(length @ 1..) = longest {
                passed.extend(b"****");
                rest = &rest[length..];
            } else {
                passed.push(*byte);
                rest = after;
            }
        }
        self.held = rest.to_vec();
        passed
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_secret_stays_hidden_however_the_output_is_cut() {
        let secrets = [b"token".to_vec(), b"token-2".to_vec()];
        let output = b"a totoken, token-2 and tok";
        for size in 1..=output.len() {
            let mut mask = Mask::new(&secrets);
            let log: Vec<u8> =
                output.chunks(size).chain([&b""[..]]).flat_map(|piece| mask.pass(piece)).collect();
            assert_eq!(log, b"a to****, **** and tok", "pieces of {size}");
        }
    }
}
