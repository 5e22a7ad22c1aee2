//! What to try after a failure.
//!
//! A library knows which command would help, but not the options that the user must repeat to get the same
//! platform and application. So a command stays data until it is printed in a [`Scope`].

use crate::name::Name;
use crate::platform::Platform;

/// One line of advice.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Hint {
    /// Printed as it is.
    Text(String),
    /// What follows `cairn` on a command line.
    Command(String),
    /// `cairn log` for a package.
    Log(Name),
    /// `cairn fetch` for packages.
    Fetch(Vec<Name>),
    /// `cairn shell` for a package, and what follows `NAME:`.
    Shell(Name, String),
}

/// What the failed command was about.
#[derive(Clone, Debug)]
pub struct Scope {
    pub platform: Platform,
    pub application: Option<ApplicationArguments>,
}

/// How a command line selects an application, which its name alone does not find. Quoted for a shell.
#[derive(Clone, Debug)]
pub struct ApplicationArguments {
    pub name: Name,
    pub directory: String,
    /// Each is followed by a space.
    pub options: String,
}

impl Scope {
    /// A package tree, for this machine's platform.
    pub const NATIVE: Scope = Scope { platform: Platform::NATIVE, application: None };

    /// `--platform PLATFORM` and a space, unless that is the default.
    pub fn platform_option(&self) -> String {
        if self.platform == Platform::NATIVE {
            String::new()
        } else {
            format!("--platform {} ", self.platform)
        }
    }

    /// The line that the user reads.
    pub fn render(&self, hint: &Hint) -> String {
        let application = |name: &Name| self.application.as_ref().filter(|chosen| chosen.name == *name);
        let with_options = |name: &Name| match application(name) {
            Some(chosen) => format!("{}{}", chosen.options, chosen.directory),
            None => name.to_string(),
        };
        let arguments = match hint {
            Hint::Text(text) => return text.clone(),
            Hint::Command(arguments) => arguments.clone(),
            Hint::Log(name) => {
                format!("log {}", application(name).map_or(name.as_str(), |chosen| &chosen.directory))
            }
            Hint::Fetch(names) => {
                format!("fetch {}", names.iter().map(with_options).collect::<Vec<_>>().join(" "))
            }
            Hint::Shell(name, rest) => format!("shell {}:{rest}", with_options(name)),
        };
        format!("cairn {}{arguments}", self.platform_option())
    }
}

impl From<String> for Hint {
    fn from(text: String) -> Hint {
        Hint::Text(text)
    }
}

impl From<&str> for Hint {
    fn from(text: &str) -> Hint {
        Hint::Text(text.to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pasted_hint_is_about_the_same_platform_and_application() {
        let [name, other] = ["app/main", "app/main2"].map(|name| name.parse::<Name>().expect("a name"));
        let application =
            ApplicationArguments { name: name.clone(), directory: "./web".into(), options: "-f D ".into() };
        let platform = Platform::NATIVE.other();
        let scope = Scope { platform, application: Some(application) };
        for (hint, arguments) in [
            (Hint::Command("pin".into()), "pin"),
            (Hint::Log(name.clone()), "log ./web"),
            (Hint::Log(other), "log app/main2"),
            (Hint::Fetch(vec![name.clone()]), "fetch -f D ./web"),
            (Hint::Shell(name, "build".into()), "shell -f D ./web:build"),
        ] {
            assert_eq!(scope.render(&hint), format!("cairn --platform {platform} {arguments}"));
        }
        assert_eq!(scope.render(&"cairn is a word here".into()), "cairn is a word here");
    }
}
