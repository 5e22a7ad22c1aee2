//! Running gpg and ssh-keygen.

use cairn_core::{Failure, Result, doing};
use std::io::Write;
use std::process::{Command, Stdio};

/// What a program prints when it is given `input`. Printing nothing is a failure.
pub fn output(command: &mut Command, input: &[u8]) -> Result<Vec<u8>> {
    let name = command.get_program().to_string_lossy().into_owned();
    let mut child = command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .map_err(doing(format!("start {name}")))?;
    let mut stdin = child.stdin.take().expect("it was asked for");
    // The input may be longer than a pipe holds, and so may the answer.
    let output = std::thread::scope(|scope| {
        scope.spawn(move || stdin.write_all(input));
        child.wait_with_output()
    });
    let output = output.map_err(doing(format!("run {name}")))?;
    if !output.status.success() || output.stdout.is_empty() {
        return Err(
            Failure::failed(format!("{name} failed")).cause(String::from_utf8_lossy(&output.stderr).trim())
        );
    }
    Ok(output.stdout)
}

/// What a program prints, as text.
pub fn text(command: &mut Command) -> Result<String> {
    Ok(String::from_utf8_lossy(&output(command, b"")?).into_owned())
}
