# clients.pl PORT: opens 500 connections to a local web server, and asks for /page on all of them before it reads any.
use v5.36;
use IO::Socket::INET;

for (1 .. 10) {
    my @connections = map { IO::Socket::INET->new("127.0.0.1:$ARGV[0]") or die "cannot connect: $@\n" } 1 .. 500;
    # No request is complete until all have begun, so the server needs buffers for all at once.
    $_->print("GET /page HTTP/1.1\r\nHost: localhost\r\nAccept-Encoding: gzip\r\n") for @connections;
    $_->print("Connection: close\r\n\r\n") for @connections;
    for my $connection (@connections) {
        my ($status) = $connection->getlines;
        $status =~ m{^HTTP/1.1 200 } or die "the server answered: $status\n";
        $connection->close;
    }
}
