//! `cairn completions` and `cairn man`: derived from the command line's definition.

use crate::args::{Cli, ShellName};
use cairn_core::failure::{Result, doing};
use clap::CommandFactory;
use clap_complete::Shell;
use std::fs;
use std::path::Path;

/// What the generated script lacks: the names of the packages, asked for when Tab is pressed.
/// `__cairn_packages` is what each of them calls.
const BASH: &str = r#"
_cairn_with_packages() {
    _cairn "$@"
    local word=${COMP_WORDS[COMP_CWORD]}
    [[ $COMP_CWORD -gt 1 && $word != -* ]] || return
    mapfile -t -O "${#COMPREPLY[@]}" COMPREPLY < <(compgen -W "$(cairn list --names 2>/dev/null)" -- "$word")
}
complete -F _cairn_with_packages -o bashdefault -o default cairn
"#;
const FISH: &str = r#"
complete -c cairn -n "not __fish_cairn_needs_command" -f -a "(cairn list --names 2>/dev/null)"
"#;
const ZSH: &str = r#"
_cairn_packages() {
    local -a names
    names=(${(f)"$(cairn list --names 2>/dev/null)"})
    compadd -a names
    _default
}
"#;

pub fn completions(shell: ShellName) {
    let (shell, more) = match shell {
        ShellName::Bash => (Shell::Bash, BASH),
        ShellName::Elvish => (Shell::Elvish, ""),
        ShellName::Fish => (Shell::Fish, FISH),
        ShellName::Powershell => (Shell::PowerShell, ""),
        ShellName::Zsh => (Shell::Zsh, ZSH),
    };
    let mut script = Vec::new();
    clap_complete::generate(shell, &mut Cli::command(), "cairn", &mut script);
    let script = String::from_utf8_lossy(&script);
    if shell == Shell::Zsh {
        // Its last lines run it, so the function must be there before.
        let (head, body) = script.split_once('\n').unwrap_or((&script, ""));
        print!("{head}\n{more}{}", with_packages(body));
    } else {
        print!("{script}{more}");
    }
}

/// In zsh each argument has its own completer: those that are packages get ours.
fn with_packages(script: &str) -> String {
    let line = |line: &str| {
        let package = [" -- Package", "The package"].iter().any(|text| line.contains(text));
        if package { line.replace(":_default'", ":_cairn_packages'") } else { line.to_owned() }
    };
    script.lines().map(|text| line(text) + "\n").collect()
}

/// `cairn.1`, and one page for each command.
pub fn man(directory: &Path) -> Result<()> {
    fs::create_dir_all(directory).map_err(doing(format!("make {}", directory.display())))?;
    clap_mangen::generate_to(Cli::command(), directory)
        .map_err(doing(format!("write to {}", directory.display())))
}
