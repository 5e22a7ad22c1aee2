# cache-clients.pl SOCKET: opens 500 connections to memcached, which each store 20 kB under one key and read it back.
use v5.36;
use IO::Socket::UNIX;

my $value = 'x' x 20_000;
for (1 .. 10) {
    my @connections = map { IO::Socket::UNIX->new($ARGV[0]) or die "cannot connect: $!\n" } 1 .. 500;
    # No request is complete until all have begun, so the server needs buffers for all at once.
    $_->print("set key 0 0 ", length $value, "\r\n$value") for @connections;
    $_->print("\r\nget key\r\nquit\r\n") for @connections;
    for my $connection (@connections) {
        my ($status, undef, $answer) = $connection->getlines;
        $status eq "STORED\r\n" && $answer eq "$value\r\n" or die "the server answered: $status\n";
        $connection->close;
    }
}
