//! The token and other headers of each request. They come from the environment, because every user can read a
//! program's arguments.

use tonic::metadata::{AsciiMetadataKey, AsciiMetadataValue};
use tonic::service::Interceptor;
use tonic::{Request, Status};

#[derive(Clone)]
pub struct Headers(Vec<(AsciiMetadataKey, AsciiMetadataValue)>);

impl Headers {
    /// Any header can be a credential, so errors never show one, and none is sent without `tls` unless asked for.
    pub fn from_environment(tls: bool) -> Result<Headers, String> {
        let variable = |name| std::env::var(name).ok().filter(|value| !value.is_empty());
        let mut headers = Vec::new();
        if let Some(token) = variable("CAIRN_REMOTE_TOKEN") {
            headers.push(
                parse(&format!("authorization=Bearer {token}"))
                    .ok_or("CAIRN_REMOTE_TOKEN has invalid characters")?,
            );
        }
        for line in variable("CAIRN_REMOTE_HEADERS")
            .unwrap_or_default()
            .lines()
            .filter(|line| !line.trim().is_empty())
        {
            headers.push(parse(line).ok_or("a header is not NAME=VALUE in ASCII")?);
        }
        if !headers.is_empty() && !tls && variable("CAIRN_REMOTE_INSECURE").as_deref() != Some("1") {
            return Err(
                "the token or headers would be sent unencrypted: use grpcs://, or add --remote-insecure"
                    .to_owned(),
            );
        }
        Ok(Headers(headers))
    }
}

fn parse(line: &str) -> Option<(AsciiMetadataKey, AsciiMetadataValue)> {
    let (name, value) = line.split_once(['=', ':'])?;
    Some((name.trim().parse().ok()?, value.trim().parse().ok()?))
}

impl Interceptor for Headers {
    fn call(&mut self, mut request: Request<()>) -> Result<Request<()>, Status> {
        for (name, value) in &self.0 {
            request.metadata_mut().append(name.clone(), value.clone());
        }
        Ok(request)
    }
}
