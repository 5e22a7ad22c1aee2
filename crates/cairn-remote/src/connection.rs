//! The way to a server, with TLS and a token where it wants them.

use crate::headers::Headers;
use bazel_remote_apis::build::bazel::remote::execution::v2 as api;
use bazel_remote_apis::google::bytestream::byte_stream_client::ByteStreamClient;
use std::time::Duration;
use tonic::codegen::InterceptedService;
use tonic::transport::{Channel, ClientTlsConfig, Endpoint};

/// Servers refuse messages above 4 MiB, whatever they announce.
const MAX_BATCH: usize = 3 << 20;

type Service = InterceptedService<Channel, Headers>;

pub struct Connection {
    /// What the server calls its part for us, or nothing.
    pub instance: String,
    /// What a machine must be like, in the server's words.
    pub platform: Vec<(String, String)>,
    /// The most bytes in one batch of blobs.
    pub batch_limit: usize,
    channel: Channel,
    headers: Headers,
}

impl Connection {
    /// `grpc://HOST:PORT/INSTANCE?PROPERTY=VALUE&…`, or `grpcs://` with TLS.
    pub async fn open(address: &str) -> Result<Connection, String> {
        let wrong = || format!("{address} is not an address: grpc://HOST:PORT, or grpcs:// with TLS");
        let (scheme, rest) = address.split_once("://").ok_or_else(wrong)?;
        let (rest, properties) = rest.split_once('?').unwrap_or((rest, ""));
        let property =
            |text: &str| text.split_once('=').map(|(name, value)| (name.to_owned(), value.to_owned()));
        let platform = properties.split('&').filter(|text| !text.is_empty()).map(property);
        let mut platform: Vec<_> = platform.collect::<Option<_>>().ok_or_else(wrong)?;
        platform.sort();
        let (host, instance) = rest.split_once('/').unwrap_or((rest, ""));
        let tls = match scheme {
            "grpc" | "http" => false,
            "grpcs" | "https" => true,
            _ => return Err(wrong()),
        };
        let place = format!("{}://{host}", if tls { "https" } else { "http" });
        let mut endpoint = Endpoint::from_shared(place).map_err(|_| wrong())?;
        endpoint = endpoint
            .connect_timeout(Duration::from_secs(10))
            .http2_keep_alive_interval(Duration::from_secs(20))
            .keep_alive_timeout(Duration::from_secs(20))
            .keep_alive_while_idle(true);
        if tls {
            let settings = ClientTlsConfig::new().with_native_roots();
            endpoint = endpoint.tls_config(settings).map_err(|e| format!("{address}: {e}"))?;
        }
        let headers = Headers::from_environment(tls)?;
        let channel =
            endpoint.connect().await.map_err(|e| format!("no server answers at {address}: {}", last(&e)))?;
        let instance = instance.trim_end_matches('/').to_owned();
        let mut connection = Connection { instance, platform, batch_limit: MAX_BATCH, channel, headers };
        connection.check(address).await?;
        Ok(connection)
    }

    /// Asks now what would fail later, and learns the server's limits.
    async fn check(&mut self, address: &str) -> Result<(), String> {
        let mut client = api::capabilities_client::CapabilitiesClient::with_interceptor(
            self.channel.clone(),
            self.headers.clone(),
        );
        let asked = api::GetCapabilitiesRequest { instance_name: self.instance.clone() };
        let said = client.get_capabilities(asked).await;
        let said = said.map_err(|status| format!("{address}: {}", status.message()))?.into_inner();
        let announced = said.cache_capabilities.map_or(0, |cache| cache.max_batch_total_size_bytes);
        if let Ok(limit @ 1..MAX_BATCH) = usize::try_from(announced) {
            self.batch_limit = limit;
        }
        let executes = said.execution_capabilities.is_some_and(|execution| execution.exec_enabled);
        if executes { Ok(()) } else { Err(format!("{address} is a cache without remote execution")) }
    }

    pub fn storage(
        &self,
    ) -> api::content_addressable_storage_client::ContentAddressableStorageClient<Service> {
        api::content_addressable_storage_client::ContentAddressableStorageClient::with_interceptor(
            self.channel.clone(),
            self.headers.clone(),
        )
    }

    pub fn bytes(&self) -> ByteStreamClient<Service> {
        ByteStreamClient::with_interceptor(self.channel.clone(), self.headers.clone())
    }

    pub fn execution(&self) -> api::execution_client::ExecutionClient<Service> {
        api::execution_client::ExecutionClient::with_interceptor(self.channel.clone(), self.headers.clone())
    }
}

/// The cause at the bottom: the others say that something failed.
fn last(error: &dyn std::error::Error) -> String {
    let mut error = error;
    while let Some(source) = error.source() {
        error = source;
    }
    error.to_string()
}
