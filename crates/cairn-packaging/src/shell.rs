//! The simple commands of a RUN instruction, with their places in the file.
//!
//! This is not a full shell parser. It knows quotes, substitutions, comments, here-documents and enough of the
//! grammar to tell whether a command always runs, and whether it can be cut out of its list.

use std::ops::Range;

use cairn_core::containerfile::{self, Recipe, Run};
use cairn_core::text::quote;

/// What joins a command to its neighbour.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub enum Operator {
    /// `;`, the end of a line, or either end of the script.
    #[default]
    Sequence,
    And,
    Or,
    /// `|` or `&`.
    Concurrent,
}

#[derive(Debug, Clone, Default)]
pub struct Token {
    pub range: Range<usize>,
    /// As written, without line continuations.
    pub raw: String,
    /// Without quotes, and with the known variables replaced.
    pub value: String,
}

#[derive(Debug, Clone, Default)]
pub struct Command {
    /// Keywords in front of the command are not part of it.
    pub range: Range<usize>,
    /// `NAME=VALUE` in front of the program.
    pub assignments: Vec<Token>,
    /// The program and its arguments.
    pub words: Vec<Token>,
    /// The files that its input or output is redirected to.
    pub redirections: Vec<Token>,
    pub before: Operator,
    pub after: Operator,
    /// Where the text before the preceding operator ends.
    pub previous_end: usize,
    /// Where the text after the following operator begins.
    pub next_start: usize,
    /// It is part of a compound command, such as `{ … }` or `if`.
    pub is_nested: bool,
    /// It may be skipped even though the script succeeds.
    pub is_conditional: bool,
}

impl Command {
    /// The program's name, without its directory.
    pub fn program(&self) -> &str {
        self.words.first().and_then(|word| word.value.rsplit('/').next()).unwrap_or_default()
    }

    pub fn arguments(&self) -> impl Iterator<Item = &str> {
        self.words.iter().skip(1).map(|word| word.value.as_str())
    }

    /// Whether it runs one of `programs`, directly or as a Python module, with one of `arguments`.
    pub fn runs(&self, programs: &str, arguments: &str) -> bool {
        let program = match &self.words[..] {
            [_, option, module, ..] if option.value == "-m" => &module.value,
            _ => self.program(),
        };
        is_in(programs, program) && self.arguments().any(|argument| is_in(arguments, argument))
    }

    /// Whether it does nothing that outlasts the script.
    pub fn is_inert(&self) -> bool {
        self.words.is_empty() && self.redirections.is_empty() || is_in("set export true :", self.program())
    }
}

/// Whether a word is in a list of words that are separated by spaces.
pub fn is_in(list: &str, word: &str) -> bool {
    list.split(' ').any(|listed| listed == word)
}

/// The commands of the RUN at this place in the recipe. The tokens' values are left for the caller to fill in.
pub fn commands(recipe: &Recipe, run: &Run, line: Range<usize>) -> Vec<Command> {
    let parser = Parser::instruction(&recipe.text, line.clone(), recipe.escape);
    if let containerfile::Command::Exec(arguments) = &run.command {
        let words = arguments.iter().map(|word| Token { raw: quote(word), ..Token::default() }).collect();
        return vec![Command { range: parser.at..line.end, words, ..Command::default() }];
    }
    let outer = parser.commands();
    if let ([command], [heredoc]) = (&outer[..], &run.heredocs[..]) {
        let shebang = heredoc.content.text.trim_start().lines().next().filter(|line| line.starts_with("#!"));
        let interpreter = command.words.first().map(|word| word.raw.as_str()).or(shebang).unwrap_or("sh");
        if interpreter.split(['/', ' ']).any(|word| is_in("sh ash bash dash", word)) {
            let span = heredoc.content.span();
            return Parser::heredoc(&recipe.text, span.start as usize..span.end as usize).commands();
        }
    }
    outer
}

struct Parser<'a> {
    /// The file, up to the end of the script.
    text: &'a str,
    at: usize,
    /// The Dockerfile's escape character; `None` inside a here-document, where the shell's own rules apply.
    escape: Option<char>,
    /// For each open compound command, whether it is conditional.
    nesting: Vec<bool>,
    /// The words that end the here-documents of the current line.
    delimiters: Vec<String>,
}

impl<'a> Parser<'a> {
    fn heredoc(text: &'a str, range: Range<usize>) -> Parser<'a> {
        let text = &text[..range.end];
        Parser { text, at: range.start, escape: None, nesting: Vec::new(), delimiters: Vec::new() }
    }

    /// Begins after the instruction's name and options.
    fn instruction(text: &'a str, range: Range<usize>, escape: char) -> Parser<'a> {
        let mut parser = Parser { escape: Some(escape), ..Parser::heredoc(text, range) };
        loop {
            parser.word();
            parser.skip_blanks();
            if !parser.rest().starts_with("--") {
                return parser;
            }
        }
    }

    fn commands(mut self) -> Vec<Command> {
        let mut commands = Vec::new();
        let (mut before, mut previous_end, mut follows_test) = (Operator::Sequence, self.at, false);
        while self.peek().is_some() {
            let is_conditional = follows_test || before == Operator::Or;
            let mut command = Command { before, previous_end, is_conditional, ..Command::default() };
            let end = self.command(&mut command);
            command.after = self.operator();
            self.skip_blanks();
            command.next_start = self.at;
            let Some(end) = end else { continue };
            let is_test = command.words.first().is_some_and(|word| is_in("[ [[ test", &word.raw));
            follows_test = (follows_test || is_test) && command.after == Operator::And;
            (before, previous_end) = (command.after, end);
            if !command.range.is_empty() {
                commands.push(command);
            }
        }
        commands
    }

    /// Reads up to the next operator. Returns where the last token ends, if there is one.
    fn command(&mut self, command: &mut Command) -> Option<usize> {
        let mut end = None;
        loop {
            self.skip_blanks();
            let start = self.at;
            match self.peek() {
                Some('#') => {
                    while self.peek().is_some_and(|c| c != '\n') {
                        self.advance();
                    }
                    continue;
                }
                Some(_) if self.is_at_redirection() => command.redirections.push(self.redirection()),
                None | Some('\n' | ';' | '&' | '|') => return end,
                Some(_) => {
                    let token = self.word();
                    if self.keyword(&token.raw, command) {
                        end = Some(token.range.end);
                        continue;
                    }
                    let is_prefix = token.raw.contains('=') || is_in("sudo env exec", &token.raw);
                    match command.words.is_empty() && is_prefix {
                        true => command.assignments.push(token),
                        false => command.words.push(token),
                    }
                }
            }
            command.range = if command.range.is_empty() { start } else { command.range.start }..self.at;
            command.is_nested |= !self.nesting.is_empty();
            command.is_conditional |= self.nesting.contains(&true);
            end = Some(self.at);
        }
    }

    /// Follows the nesting. Returns whether the word is a keyword.
    fn keyword(&mut self, word: &str, command: &mut Command) -> bool {
        match word {
            // After a name, this defines a function.
            "(" => self.nesting.push(command.is_conditional || !command.range.is_empty()),
            // This may also end a pattern of `case`, so a conditional part stays open.
            ")" => drop(self.nesting.pop_if(|is_conditional| !*is_conditional)),
            _ if !command.range.is_empty() => return false,
            "{" => self.nesting.push(command.is_conditional),
            "if" | "for" | "while" | "until" | "case" => self.nesting.push(true),
            "}" | "fi" | "done" | "esac" => drop(self.nesting.pop()),
            "then" | "else" | "elif" | "do" | "!" => {}
            _ => return false,
        }
        command.is_nested = true;
        true
    }

    fn is_at_redirection(&self) -> bool {
        let rest = self.rest();
        rest.strip_prefix(|c: char| c.is_ascii_digit() || c == '&').unwrap_or(rest).starts_with(['<', '>'])
    }

    fn redirection(&mut self) -> Token {
        let start = self.at;
        self.advance();
        while self.peek().is_some_and(|c| "<>&-".contains(c)) {
            self.advance();
        }
        let is_heredoc = matches!(&self.text[start..self.at], "<<" | "<<-");
        self.skip_blanks();
        let target = self.word();
        if is_heredoc {
            self.delimiters.push(target.raw.replace(['"', '\'', '\\'], ""));
        }
        target
    }

    fn operator(&mut self) -> Operator {
        let first = self.advance();
        let is_double = first != Some('\n') && self.peek() == first && self.advance().is_some();
        match first {
            Some('&') if is_double => Operator::And,
            Some('|') if is_double => Operator::Or,
            Some('&' | '|') => Operator::Concurrent,
            Some('\n') => {
                for delimiter in std::mem::take(&mut self.delimiters) {
                    while !self.rest().is_empty() && self.take_line().trim() != delimiter {}
                }
                Operator::Sequence
            }
            _ => Operator::Sequence,
        }
    }

    fn word(&mut self) -> Token {
        let (mut raw, mut closers, mut range) = (String::new(), Vec::new(), self.at..self.at);
        while let Some(c) = self.peek() {
            let closer = closers.last().copied();
            match c {
                _ if Some(c) == closer => drop(closers.pop()),
                _ if closer == Some('\'') => {}
                '\\' => raw.extend(self.advance()),
                '(' if raw.ends_with('$') || closer == Some(')') => closers.push(')'),
                '{' if raw.ends_with('$') => closers.push('}'),
                '\'' if closer == Some('"') => {}
                '"' | '\'' | '`' => closers.push(c),
                '(' | ')' if raw.is_empty() => {}
                _ if closer.is_none() && " \t\r\n;&|<>()".contains(c) => break,
                _ => {}
            }
            raw.extend(self.advance());
            range.end = self.at;
            if raw == "(" || raw == ")" {
                break;
            }
        }
        self.at = range.end;
        Token { range, raw, value: String::new() }
    }

    fn skip_blanks(&mut self) {
        while matches!(self.peek(), Some(' ' | '\t' | '\r')) {
            self.advance();
        }
    }

    /// The next character after any line continuations. Docker drops the comments and empty lines that follow one.
    fn peek(&mut self) -> Option<char> {
        while let Some(rest) = self.rest().strip_prefix(self.escape.unwrap_or('\\'))
            && rest.trim_start_matches([' ', '\t', '\r']).starts_with('\n')
        {
            self.take_line();
            while self.escape.is_some()
                && self.rest().trim_start_matches([' ', '\t', '\r']).starts_with(['#', '\n'])
            {
                self.take_line();
            }
        }
        self.rest().chars().next()
    }

    fn advance(&mut self) -> Option<char> {
        self.peek().inspect(|c| self.at += c.len_utf8())
    }

    fn take_line(&mut self) -> &'a str {
        let line = self.rest().split_inclusive('\n').next().unwrap_or_default();
        self.at += line.len();
        line
    }

    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_real_commands_are_found_and_conditional_ones_are_marked() {
        for (script, programs) in [
            ("A=1 a && sudo b; c | d", "a b c d"),
            ("a 'x && y' \"$(p; q \")\")\" x\\;y # ; z\nb", "a b"),
            ("a >/dev/null 2>&1 &>log && b", "a b"),
            ("a <<'END'\nx\nEND\nb", "a b"),
            ("if a; then b; fi; c || d", "a? b? c d?"),
            ("[ x ] && a; (b; c) && { d; }", "[ a? b c d"),
            ("a ||\n\n b", "a b?"),
            ("a 'é", "a"),
        ] {
            let name =
                |one: &Command| format!("{}{}", one.words[0].raw, if one.is_conditional { "?" } else { "" });
            let found: Vec<_> =
                Parser::heredoc(script, 0..script.len()).commands().iter().map(name).collect();
            assert_eq!(found.join(" "), programs, "{script}");
        }
    }
}
