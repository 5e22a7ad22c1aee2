//! A real server on the loopback interface that behaves as badly as servers do.

use super::*;
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{TcpListener, TcpStream};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

const BODY: &[u8] = b"a source of some bytes, enough to be cut in the middle";

/// Serves `answer(request number, first byte asked for)` until dropped.
struct Server {
    url: String,
    ranges: Arc<Mutex<Vec<usize>>>,
    /// The first line of each request.
    lines: Arc<Mutex<Vec<String>>>,
}

fn serve(answer: impl Fn(usize, usize, &mut TcpStream) + Send + 'static) -> Server {
    serve_at("127.0.0.1:0", answer)
}

fn serve_at(address: &str, answer: impl Fn(usize, usize, &mut TcpStream) + Send + 'static) -> Server {
    let listener = TcpListener::bind(address).expect("a free port");
    let url = format!("http://{}/x.tar", listener.local_addr().expect("bound"));
    let (ranges, lines) = (Arc::new(Mutex::new(Vec::new())), Arc::new(Mutex::new(Vec::new())));
    let (seen, read) = (ranges.clone(), lines.clone());
    let count = AtomicUsize::new(0);
    std::thread::spawn(move || {
        for stream in listener.incoming() {
            let mut stream = stream.expect("a connection");
            let (line, start) = read_request(&stream);
            read.lock().expect("no panic").push(line);
            seen.lock().expect("no panic").push(start);
            answer(count.fetch_add(1, Ordering::SeqCst), start, &mut stream);
        }
    });
    Server { url, ranges, lines }
}

fn read_request(stream: &TcpStream) -> (String, usize) {
    let (mut first, mut start) = (String::new(), 0);
    for line in BufReader::new(stream).lines() {
        let line = line.expect("a request line").to_lowercase();
        if first.is_empty() {
            first = line.clone();
        }
        if line.is_empty() {
            break;
        }
        if let Some(range) = line.strip_prefix("range: bytes=") {
            start = range.trim_end_matches('-').parse().expect("a number");
        }
    }
    (first, start)
}

fn whole(stream: &mut TcpStream, body: &[u8]) {
    let head = format!("HTTP/1.1 200 OK\r\nContent-Length: {}\r\nConnection: close\r\n\r\n", body.len());
    let _ = stream.write_all(head.as_bytes());
    let _ = stream.write_all(body);
}

fn status(stream: &mut TcpStream, line: &str) {
    let text = format!("HTTP/1.1 {line}\r\nContent-Length: 0\r\nConnection: close\r\n\r\n");
    let _ = stream.write_all(text.as_bytes());
}

fn rest(stream: &mut TcpStream, start: usize) {
    let total = BODY.len();
    let head = format!(
        "HTTP/1.1 206 Partial Content\r\nContent-Range: bytes {start}-{}/{total}\r\nContent-Length: {}\r\nConnection: close\r\n\r\n",
        total - 1,
        total - start
    );
    let _ = stream.write_all(head.as_bytes());
    let _ = stream.write_all(&BODY[start..]);
}

/// Runs one fetch in a fresh directory; gives the result and the directory.
fn fetch(location: &str, fetcher: &Fetcher) -> (Result<(), FetchError>, tempfile::TempDir) {
    let directory = tempfile::tempdir().expect("a directory");
    let result = fetcher.fetch(location, &Digest::of(BODY), &directory.path().join("source"), &mut |_| {});
    (result, directory)
}

/// Waits for nobody, and takes 127.0.0.1 for a public address, but not 127.0.0.2.
fn impatient() -> Fetcher {
    through(&[])
}

/// The same, with these variables set.
fn through(variables: &[(&str, &str)]) -> Fetcher {
    let timeouts = http::Timeouts {
        connect: Duration::from_secs(5),
        silence: Duration::from_millis(300),
        pause: Duration::from_millis(1),
        asked: Duration::from_secs(2),
    };
    let value = |name: &str| variables.iter().find(|(n, _)| *n == name).map(|(_, value)| (*value).to_owned());
    let client = http::Client::new(timeouts, proxy::Proxies::read(value), |address| {
        address == std::net::Ipv4Addr::new(127, 0, 0, 2)
    });
    Fetcher { http: client.into(), ..Fetcher::default() }
}

fn names(directory: &Path) -> Vec<String> {
    let entries = fs::read_dir(directory).expect("a directory");
    entries.map(|e| e.expect("an entry").file_name().to_string_lossy().into_owned()).collect()
}

#[test]
fn a_good_source_arrives_whole_and_alone() {
    let server = serve(|_, _, s| whole(s, BODY));
    let (result, directory) = fetch(&server.url, &impatient());
    result.expect("fetched");
    assert_eq!(names(directory.path()), ["source"]);
    assert_eq!(fs::read(directory.path().join("source")).expect("read"), BODY);
}

#[test]
fn a_wrong_hash_leaves_nothing_and_says_expected_got_and_where() {
    let server = serve(|_, _, s| whole(s, b"something else"));
    let (result, directory) = fetch(&server.url, &impatient());
    let error = result.expect_err("refused");
    assert!(error.wrong_hash());
    let text = error.to_string();
    for part in [Digest::of(BODY).to_string(), Digest::of(b"something else").to_string(), server.url.clone()]
    {
        assert!(text.contains(&part), "{text} lacks {part}");
    }
    assert!(names(directory.path()).is_empty());
}

#[test]
fn a_broken_connection_goes_on_where_it_ended() {
    let server = serve(|n, start, s| match n {
        0 => {
            let head = format!("HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\n", BODY.len());
            let _ = s.write_all(head.as_bytes());
            let _ = s.write_all(&BODY[..20]);
        }
        _ => rest(s, start),
    });
    let (result, _directory) = fetch(&server.url, &impatient());
    result.expect("fetched at the second try");
    assert_eq!(*server.ranges.lock().expect("no panic"), [0, 20]);
}

#[test]
fn bytes_left_by_another_run_are_dropped_when_they_turn_out_wrong() {
    let server = serve(|_, start, s| if start > 0 { rest(s, start) } else { whole(s, BODY) });
    let directory = tempfile::tempdir().expect("a directory");
    fs::write(directory.path().join("source.part"), b"not ours").expect("written");
    let into = directory.path().join("source");
    impatient().fetch(&server.url, &Digest::of(BODY), &into, &mut |_| {}).expect("fetched anew");
    assert_eq!(fs::read(into).expect("read"), BODY);
}

#[test]
fn a_server_in_trouble_is_asked_again_and_a_missing_file_is_not() {
    let server = serve(|n, _, s| match n {
        0 | 1 => status(s, "503 Service Unavailable"),
        _ => whole(s, BODY),
    });
    fetch(&server.url, &impatient()).0.expect("third time lucky");

    let server = serve(|_, _, s| status(s, "404 Not Found"));
    let (result, _directory) = fetch(&server.url, &impatient());
    assert!(result.expect_err("not there").to_string().contains("404"));
    assert_eq!(server.ranges.lock().expect("no panic").len(), 1);
}

#[test]
fn the_mirror_table_serves_what_the_location_has_not() {
    let gone = serve(|_, _, s| status(s, "404 Not Found"));
    let there = serve(|_, _, s| whole(s, BODY));
    let table = format!("{}\t{}\n", Digest::of(BODY).hex(), there.url);
    let mut fetcher = impatient();
    fetcher.mirrors = Mirrors::parse(&table).expect("a good table");
    fetch(&gone.url, &fetcher).0.expect("fetched from the mirror");
}

#[test]
fn a_local_directory_is_asked_before_any_server_and_believed_no_more() {
    let shelf = tempfile::tempdir().expect("a directory");
    fs::write(shelf.path().join("x.tar"), BODY).expect("written");
    let mut fetcher = impatient();
    fetcher.directories.push(shelf.path().to_owned());
    fetch("https://nowhere.invalid/x.tar", &fetcher).0.expect("found by name");

    fs::write(shelf.path().join("x.tar"), b"tampered").expect("written");
    let server = serve(|_, _, s| whole(s, BODY));
    fetch(&server.url, &fetcher).0.expect("the server has the right bytes");
}

#[test]
fn a_location_of_an_unknown_kind_is_named() {
    let (result, _directory) = fetch("gopher://old/x.tar", &impatient());
    assert!(result.expect_err("refused").to_string().contains("gopher://old/x.tar"));
}

#[test]
fn a_server_that_falls_silent_is_left_for_the_next_place() {
    let silent = serve(|_, _, s| {
        let _ =
            s.write_all(format!("HTTP/1.1 200 OK\r\nContent-Length: {}\r\n\r\nab", BODY.len()).as_bytes());
        std::thread::sleep(Duration::from_secs(2));
    });
    let (result, _directory) = fetch(&silent.url, &impatient());
    assert!(result.expect_err("given up").to_string().contains("no answer for"));

    let there =
        serve(|_, start, s| if start > 0 { status(s, "416 Range Not Satisfiable") } else { whole(s, BODY) });
    let mut fetcher = impatient();
    let table = format!("{}\t{}\n", Digest::of(BODY).hex(), there.url);
    fetcher.mirrors = Mirrors::parse(&table).expect("a good table");
    fetch(&silent.url, &fetcher).0.expect("fetched from the mirror");
}

#[test]
fn a_busy_server_gets_the_pause_that_it_asks_for_and_not_an_hour() {
    let busy = |seconds: u32| {
        serve(move |n, _, s| match n {
            0 => status(s, &format!("429 Too Many Requests\r\nRetry-After: {seconds}")),
            _ => whole(s, BODY),
        })
    };
    let begun = std::time::Instant::now();
    fetch(&busy(1).url, &impatient()).0.expect("fetched after the pause");
    assert!(begun.elapsed() >= Duration::from_secs(1));
    let (result, _directory) = fetch(&busy(3600).url, &impatient());
    assert!(result.expect_err("too long").to_string().contains("try again in 3600 seconds"));
}

#[test]
fn a_download_that_was_whole_before_its_end_was_noticed_is_not_repeated() {
    let server = serve(|_, _, s| {
        status(s, &format!("416 Range Not Satisfiable\r\nContent-Range: bytes */{}", BODY.len()));
    });
    let directory = tempfile::tempdir().expect("a directory");
    fs::write(directory.path().join("source.part"), BODY).expect("written");
    let into = directory.path().join("source");
    impatient().fetch(&server.url, &Digest::of(BODY), &into, &mut |_| {}).expect("taken as it is");
    assert_eq!(*server.ranges.lock().expect("no panic"), [BODY.len()]);
}

#[test]
fn a_server_that_gives_a_file_in_pieces_is_asked_for_the_rest() {
    let server = serve(|_, start, s| {
        let end = (start + 20).min(BODY.len());
        let head = format!(
            "HTTP/1.1 206 Partial Content\r\nContent-Range: bytes {start}-{}/{}\r\nContent-Length: {}\r\n\r\n",
            end - 1,
            BODY.len(),
            end - start
        );
        let _ = s.write_all(head.as_bytes());
        let _ = s.write_all(&BODY[start..end]);
    });
    fetch(&server.url, &impatient()).0.expect("put together");
}

#[test]
fn a_proxy_is_asked_for_the_whole_address_and_needs_no_tunnel() {
    let proxy = serve(|_, _, s| whole(s, BODY));
    let at = proxy.url.trim_end_matches("/x.tar");
    fetch("http://deb.example/debian/x.tar", &through(&[("http_proxy", at)])).0.expect("through the proxy");
    assert_eq!(*proxy.lines.lock().expect("no panic"), ["get http://deb.example/debian/x.tar http/1.1"]);

    let refuses = serve(|_, _, s| status(s, "403 Forbidden"));
    let at = refuses.url.trim_end_matches("/x.tar");
    let (result, _directory) = fetch("http://deb.example/x.tar", &through(&[("http_proxy", at)]));
    let text = result.expect_err("refused").to_string();
    assert!(text.contains("403 Forbidden (through the proxy 127.0.0.1:"), "{text}");
}

#[test]
fn a_socks_proxy_is_used_and_not_passed_by() {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a free port");
    let at = format!("socks5h://{}", listener.local_addr().expect("bound"));
    std::thread::spawn(move || {
        let (mut stream, _) = listener.accept().expect("a connection");
        let mut read = |length| {
            let mut bytes = vec![0; length];
            stream.read_exact(&mut bytes).expect("a greeting");
            bytes
        };
        let ways = read(2)[1];
        read(ways.into());
        stream.write_all(&[5, 0]).expect("no password");
        let mut head = [0; 5];
        stream.read_exact(&mut head).expect("an address");
        let mut name = vec![0; usize::from(head[4]) + 2];
        stream.read_exact(&mut name).expect("a name and a port");
        assert_eq!(&name, b"deb.example\0P");
        stream.write_all(&[5, 0, 0, 1, 0, 0, 0, 0, 0, 0]).expect("connected");
        read_request(&stream);
        whole(&mut stream, BODY);
    });
    fetch("http://deb.example/x.tar", &through(&[("all_proxy", &at)])).0.expect("through the proxy");
}

#[test]
fn a_definition_leads_to_no_private_address_not_even_by_a_redirect() {
    let private = serve_at("127.0.0.2:0", |_, _, s| whole(s, BODY));
    let to = private.url.clone();
    let public = serve(move |_, _, s| status(s, &format!("302 Found\r\nLocation: {to}")));
    for location in [&private.url, &public.url, "http://localhost:1/x.tar"] {
        let (result, _directory) = fetch(location, &impatient());
        let text = result.expect_err("refused").to_string();
        assert!(text.contains("private network"), "{text}");
    }
    assert_eq!(private.lines.lock().expect("no panic").len(), 0);

    // What the user names may be there.
    let mut fetcher = impatient();
    let table = format!("{}\t{}\n", Digest::of(BODY).hex(), public.url);
    fetcher.mirrors = Mirrors::parse(&table).expect("a good table");
    fetch("http://localhost:1/x.tar", &fetcher).0.expect("fetched from the mirror");
}

#[test]
fn a_source_that_debians_mirrors_deleted_comes_from_an_archive_that_keeps_it() {
    let gone = serve(|_, _, s| status(s, "404 Not Found"));
    let kept = serve(|_, _, s| whole(s, BODY));
    let base = |server: &Server| server.url.trim_end_matches("/x.tar").to_owned();
    let mut fetcher = impatient();
    fetcher.debian_mirror = Some(base(&gone));
    let table = format!("${{DEBIAN_MIRROR}}\t{}/archive/20260101T000000Z/\n", base(&kept));
    fetcher.mirrors = Mirrors::parse(&table).expect("a good table");
    fetch("${DEBIAN_MIRROR}/pool/x.tar", &fetcher).0.expect("fetched from the archive");
    assert_eq!(*kept.lines.lock().expect("no panic"), ["get /archive/20260101t000000z/pool/x.tar http/1.1"]);
}

#[test]
fn a_published_directory_has_every_source_by_its_hash() {
    let hex = Digest::of(BODY).hex();
    let shelf = serve(|_, _, s| whole(s, BODY));
    let base = shelf.url.trim_end_matches("/x.tar").to_owned();
    let mut fetcher = impatient();
    fetcher.directories.push(PathBuf::from(&base));
    fetch("https://nowhere.invalid/x.tar", &fetcher).0.expect("found by its address");
    let mut fetcher = impatient();
    let gone = serve(|_, _, s| status(s, "404 Not Found"));
    fetcher.mirrors = Mirrors::parse(&format!("*\t{base}/\n")).expect("a good table");
    fetch(&gone.url, &fetcher).0.expect("found by the table");
    assert_eq!(*shelf.lines.lock().expect("no panic"), vec![format!("get /{hex} http/1.1"); 2]);
}

#[test]
fn when_no_place_has_a_source_every_place_is_named() {
    let gone = serve(|_, _, s| status(s, "404 Not Found"));
    let base = gone.url.trim_end_matches("/x.tar");
    let mut fetcher = impatient();
    fetcher.debian_mirror = Some(base.to_owned());
    let table = format!("${{DEBIAN_MIRROR}}\t{base}/old\n*\t{base}/shelf\n");
    fetcher.mirrors = Mirrors::parse(&table).expect("a good table");
    let text = fetch("${DEBIAN_MIRROR}/pool/x.tar", &fetcher).0.expect_err("nowhere").to_string();
    let shelf = format!("{base}/shelf/{}", Digest::of(BODY).hex());
    for place in ["${DEBIAN_MIRROR}/pool/x.tar", &format!("{base}/old/pool/x.tar"), &shelf] {
        assert!(text.contains(&format!("\n  {place}: 404 Not Found")), "{text}");
    }
}

#[test]
fn a_host_that_keeps_refusing_is_left_alone() {
    for (answer, most) in
        [("509 Busy\r\nRetry-After: 0", 6), ("429 Busy\r\nRetry-After: 3600", 1), ("502 Down", 12)]
    {
        let server = serve(move |_, _, s| status(s, answer));
        let fetcher = impatient();
        let errors: Vec<_> = (0..10).map(|_| fetch(&server.url, &fetcher).0.expect_err("refused")).collect();
        assert!(errors[9].to_string().contains("is skipped"), "{}", errors[9]);
        assert_eq!(server.lines.lock().expect("no panic").len(), most, "{answer}");
    }
}

#[test]
fn the_snapshot_archive_is_spared_while_upstream_has_the_file() {
    let (archive, upstream) = (serve(|_, _, s| whole(s, BODY)), serve(|_, _, s| whole(s, BODY)));
    let mut fetcher = impatient();
    fetcher.debian_mirror = Some("file:/nowhere".to_owned());
    let (hex, dated) = (Digest::of(BODY).hex(), archive.url.replace("x.tar", "20260101T000000Z/pool/x.tar"));
    fetcher.mirrors =
        Mirrors::parse(&format!("{hex}\t{dated}\n{hex}\t{}\n", upstream.url)).expect("a good table");
    fetch("${DEBIAN_MIRROR}/pool/x.tar", &fetcher).0.expect("fetched from upstream");
    assert!(archive.lines.lock().expect("no panic").is_empty());
}
