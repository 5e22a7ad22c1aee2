//! The JSON of a statement, where it differs from the type.

use super::{
    Dispute, Entry, Host, Opinion, Reinstatement, Reproducer, Reproduction, Root, Settlement, Snapshot,
    Statement, Withdrawal,
};
use crate::prelude::*;

#[derive(Default, Serialize, Deserialize)]
pub struct Document {
    #[serde(skip_serializing_if = "Option::is_none")]
    cairn: Option<Kind>,
    #[serde(skip_serializing_if = "Option::is_none")]
    critical: Option<Critical>,
    #[serde(skip_serializing_if = "Option::is_none")]
    optional: Option<Optional>,
}

#[derive(Serialize, Deserialize)]
#[serde(tag = "type", rename_all = "lowercase")]
enum Kind {
    Maintainer(Opinion),
    Review(Opinion),
    Dispute(Dispute),
    Settlement(Settlement),
    Withdrawal(Withdrawal),
    Reinstatement(Reinstatement),
    Snapshot(Snapshot),
    Root { version: i64, expires: i64, threshold: usize, people: Vec<RootSigner>, files: Vec<File> },
    Set { statements: Vec<Statement> },
}

#[derive(Serialize, Deserialize)]
struct RootSigner {
    person: String,
    keys: Vec<String>,
}

#[derive(Serialize, Deserialize)]
struct File {
    path: String,
    sha256: Digest,
}

/// What podman and skopeo check: containers-signature(5).
#[derive(Serialize, Deserialize)]
struct Critical {
    identity: Identity,
    image: Image,
    r#type: String,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
struct Identity {
    docker_reference: String,
}

#[derive(Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
struct Image {
    docker_manifest_digest: Digest,
}

#[derive(Serialize, Deserialize)]
struct Optional {
    creator: String,
    timestamp: i64,
    cairn: Build,
    #[serde(default, skip_serializing_if = "core::ops::Not::not")]
    network: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    twins: Option<Digest>,
}

#[derive(Serialize, Deserialize)]
struct Build {
    role: Reproducer,
    name: Name,
    version: String,
    definition: Digest,
    platform: String,
    #[serde(flatten)]
    host: Host,
}

impl From<Statement> for Document {
    fn from(statement: Statement) -> Document {
        let kind = match statement {
            Statement::Reproduction(vote) => return vote.into(),
            Statement::Maintainer(said) => Kind::Maintainer(said),
            Statement::Review(said) => Kind::Review(said),
            Statement::Dispute(said) => Kind::Dispute(said),
            Statement::Settlement(said) => Kind::Settlement(said),
            Statement::Withdrawal(said) => Kind::Withdrawal(said),
            Statement::Reinstatement(said) => Kind::Reinstatement(said),
            Statement::Snapshot(said) => Kind::Snapshot(said),
            Statement::Root(Root { version, expires, threshold, people, files }) => Kind::Root {
                version,
                expires,
                threshold,
                people: people.into_iter().map(|(person, keys)| RootSigner { person, keys }).collect(),
                files: files.into_iter().map(|(path, sha256)| File { path, sha256 }).collect(),
            },
            Statement::Set(statements) => Kind::Set { statements },
        };
        Document { cairn: Some(kind), ..Document::default() }
    }
}

impl From<Reproduction> for Document {
    fn from(vote: Reproduction) -> Document {
        let Reproduction { reference, entry, creator, timestamp, role, host, network, twins } = vote;
        let Entry { name, version, definition, platform, image } = entry;
        let critical = Critical {
            identity: Identity { docker_reference: reference },
            image: Image { docker_manifest_digest: image },
            r#type: "atomic container signature".to_owned(),
        };
        let cairn = Build { role, name, version, definition, platform, host };
        let optional = Optional { creator, timestamp, cairn, network, twins };
        Document { cairn: None, critical: Some(critical), optional: Some(optional) }
    }
}

/// This loses whatever is unknown or superfluous. Readers notice that when they write the statement again,
/// as they do a set or a map that was not sorted.
impl TryFrom<Document> for Statement {
    type Error = &'static str;

    fn try_from(document: Document) -> Result<Statement, &'static str> {
        Ok(match document.cairn {
            Some(Kind::Maintainer(said)) => Statement::Maintainer(said),
            Some(Kind::Review(said)) => Statement::Review(said),
            Some(Kind::Dispute(said)) => Statement::Dispute(said),
            Some(Kind::Settlement(said)) => Statement::Settlement(said),
            Some(Kind::Withdrawal(said)) => Statement::Withdrawal(said),
            Some(Kind::Reinstatement(said)) => Statement::Reinstatement(said),
            Some(Kind::Snapshot(said)) => Statement::Snapshot(said),
            Some(Kind::Root { version, expires, threshold, people, files }) => Statement::Root(Root {
                version,
                expires,
                threshold,
                people: people.into_iter().map(|one| (one.person, one.keys)).collect(),
                files: files.into_iter().map(|file| (file.path, file.sha256)).collect(),
            }),
            Some(Kind::Set { statements }) => Statement::Set(statements),
            None => {
                let (critical, Optional { creator, timestamp, cairn, network, twins }) =
                    document.critical.zip(document.optional).ok_or("it is no known kind of statement")?;
                let (reference, image) =
                    (critical.identity.docker_reference, critical.image.docker_manifest_digest);
                let Build { role, name, version, definition, platform, host } = cairn;
                let entry = Entry { name, version, definition, platform, image };
                Statement::Reproduction(Reproduction {
                    reference,
                    entry,
                    creator,
                    timestamp,
                    role,
                    host,
                    network,
                    twins,
                })
            }
        })
    }
}
