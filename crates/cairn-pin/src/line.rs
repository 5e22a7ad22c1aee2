//! An instruction, with its shell commands and with the values of the variables that it uses.

use std::collections::BTreeMap;
use std::ops::Range;

use cairn_core::containerfile::expand::{Meter, Rules, expand};
use cairn_core::containerfile::{Arg, Instruction, Kind, Recipe, Span, Transfer};

use super::edits::Edits;
use super::is_in;
use cairn_packaging::shell::{self, Command, Operator};

/// A longer value counts as unknown, so that variables that double each other cannot fill the memory.
const MAX_VALUE: usize = 4096;

pub fn range(span: Span) -> Range<usize> {
    span.start as usize..span.end as usize
}

/// The variables whose values the file states. An argument counts with its default.
#[derive(Clone, Default)]
pub struct Variables(BTreeMap<String, String>);

impl Variables {
    /// Removes quotes. Unknown variables stay as they are written.
    pub fn expand(&self, text: &str) -> String {
        let rules = Rules { keep_unset: true, ..Rules::word('\\') };
        let value = expand(text, rules, &Meter::default(), &mut |name| self.0.get(name).cloned());
        value.ok().filter(|value| value.len() <= MAX_VALUE).unwrap_or_else(|| text.to_owned())
    }

    pub fn has(&self, name: &str) -> bool {
        self.0.contains_key(name)
    }

    pub fn declare(&mut self, args: &[Arg], global: &Variables) {
        for arg in args {
            match &arg.default {
                Some(default) => self.set(&arg.name, &default.text),
                None => self.0.extend(global.0.get(&arg.name).map(|value| (arg.name.clone(), value.clone()))),
            }
        }
    }

    fn set(&mut self, name: &str, text: &str) {
        self.0.insert(name.to_owned(), self.expand(text));
    }
}

pub struct Line {
    /// Without the final line break.
    pub range: Range<usize>,
    pub kind: Kind,
    /// Without comment lines.
    pub text: String,
    /// Empty unless it is a RUN.
    pub commands: Vec<Command>,
}

impl Line {
    /// Adds what the instruction declares to `variables`.
    pub fn read(
        recipe: &Recipe,
        instruction: &Instruction,
        variables: &mut Variables,
        global: &Variables,
    ) -> Line {
        let written = recipe.text[range(instruction.span)].trim_end();
        let start = instruction.span.start as usize;
        let mut line = Line {
            range: start..start + written.len(),
            kind: instruction.kind.clone(),
            text: written.split_inclusive('\n').filter(|line| !line.trim_start().starts_with('#')).collect(),
            commands: Vec::new(),
        };
        match &instruction.kind {
            Kind::Arg(args) => variables.declare(args, global),
            Kind::Env(pairs) => pairs.iter().for_each(|pair| variables.set(&pair.key.text, &pair.value.text)),
            Kind::Run(run) => {
                line.commands = evaluate(shell::commands(recipe, run, line.range.clone()), variables.clone())
            }
            _ => {}
        }
        line
    }

    pub fn is_run(&self) -> bool {
        matches!(self.kind, Kind::Run(_))
    }

    /// Whether it says what the container runs.
    pub fn is_start_command(&self) -> bool {
        matches!(self.kind, Kind::Cmd(_) | Kind::Entrypoint(_))
    }

    /// What a COPY or ADD does.
    pub fn transfer(&self) -> Option<&Transfer> {
        match &self.kind {
            Kind::Copy(copy) => Some(&copy.transfer),
            Kind::Add(add) => Some(&add.transfer),
            _ => None,
        }
    }

    pub fn destination(&self) -> Option<&str> {
        Some(&self.transfer()?.dest.text)
    }

    pub fn runs(&self, programs: &str, arguments: &str) -> bool {
        self.commands.iter().any(|command| command.runs(programs, arguments))
    }

    /// The words that may name a program or script, to be run in the build or in the container.
    pub fn programs(&self) -> Vec<&str> {
        if matches!(self.kind, Kind::Cmd(_) | Kind::Entrypoint(_) | Kind::Healthcheck(_) | Kind::Shell(_)) {
            let arguments = self.text.split([' ', '"']).filter(|argument| !argument.starts_with('-'));
            return arguments.flat_map(words).collect();
        }
        let mut programs = Vec::new();
        for command in &self.commands {
            programs.extend(command.words.first().map(|word| word.value.as_str()));
            if is_in("sh bash su xargs timeout gosu su-exec", command.program()) {
                programs.extend(command.arguments().flat_map(words));
            }
        }
        if self.is_run() {
            let inner = ["$(", "#!", "/env "].into_iter().flat_map(|start| self.text.split(start).skip(1));
            programs.extend(inner.filter_map(|rest| words(rest).next()));
        }
        programs
    }

    /// Deletes the commands that `unwanted` marks, so that the others run under the same conditions.
    pub fn remove_commands(&self, unwanted: &[bool], edits: &mut Edits<'_>) {
        if !unwanted.contains(&true) {
            return;
        }
        let marked: Vec<_> = self.commands.iter().zip(unwanted.iter().copied()).collect();
        if marked.iter().all(|(command, is_unwanted)| *is_unwanted || command.is_inert()) {
            return edits.remove_lines(&self.range);
        }
        let can_be_cut = |(command, is_unwanted): &(&Command, bool)| {
            let is_plain = |operator| matches!(operator, Operator::Sequence | Operator::And);
            *is_unwanted && !command.is_nested && is_plain(command.before) && is_plain(command.after)
        };
        let mut groups = marked.chunk_by(|a, b| can_be_cut(a) && can_be_cut(b)).peekable();
        while let Some(group) = groups.next() {
            let ((first, is_unwanted), (last, _)) = (group[0], group[group.len() - 1]);
            let ends_list = last.after == Operator::Sequence && first.before == Operator::And;
            if !is_unwanted {
                continue;
            } else if !can_be_cut(&group[0]) {
                edits.replace(first.range.clone(), "true");
            } else if ends_list || groups.peek().is_none() {
                edits.replace(first.previous_end..last.range.end, "");
            } else {
                edits.replace(first.range.start..last.next_start, "");
            }
        }
    }
}

/// A rough division of any text into words.
pub fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| c.is_whitespace() || ";&|()[]<>\"'`,=:".contains(c)).filter(|word| !word.is_empty())
}

/// Where a text has this path, or one below it.
pub fn places<'a>(text: &'a str, path: &'a str) -> impl Iterator<Item = usize> + 'a {
    let is_in_name = |c: char| c.is_alphanumeric() || "-_.}".contains(c);
    let starts = text.match_indices(path).map(|(start, _)| start);
    starts.filter(move |at| {
        !text[..*at].ends_with(is_in_name) && !text[at + path.len()..].starts_with(is_in_name)
    })
}

fn evaluate(mut commands: Vec<Command>, mut variables: Variables) -> Vec<Command> {
    for command in &mut commands {
        for token in command.words.iter_mut().chain(&mut command.redirections) {
            token.value = variables.expand(&token.raw);
        }
        if command.words.is_empty() || command.program() == "export" {
            let tokens = command.assignments.iter().chain(&command.words);
            for (name, text) in tokens.filter_map(|token| token.raw.split_once('=')) {
                match command.is_conditional {
                    true => drop(variables.0.remove(name)),
                    false => variables.set(name, text),
                }
            }
        }
    }
    commands
}
