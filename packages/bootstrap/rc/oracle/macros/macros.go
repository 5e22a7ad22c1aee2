// Package macros compares two builds of the macro server on the same requests.
// rust/macro_server/wire.rs defines what is read here.
package macros

import (
	"bytes"
	"iter"
	"strconv"
)

// record is a tag and its text, with the offset at which the next record begins.
type record struct {
	tag  byte
	text []byte
	end  int
}

// records reads up to the first record that is cut short or malformed.
func records(data []byte) iter.Seq[record] {
	return func(yield func(record) bool) {
		for rest := data; ; {
			fields := bytes.SplitN(rest, []byte(" "), 5)
			if len(fields) < 5 {
				return
			}
			tag, tail := rest[0], fields[4]
			length, err := strconv.Atoi(string(fields[3]))
			if err != nil || length < 0 || length >= len(tail) {
				return
			}
			rest = tail[length+1:]
			if !yield(record{tag, tail[:length], len(data) - len(rest)}) {
				return
			}
		}
	}
}

// streams cuts a server's output into its greeting and its complete answers.
func streams(output []byte) (all [][]byte) {
	start, depth := 0, 0
	for r := range records(output) {
		switch r.tag {
		case '(', '[', '{', '0':
			depth++
		case ')':
			depth--
			if depth < 0 {
				all, start, depth = append(all, output[start:r.end]), r.end, 0
			}
		}
	}
	return all
}

// Call is the result for one request.
type Call struct {
	Macro string
	Equal bool // Both servers answered, with the same tokens and spans.
}

// Compare judges each request by the outputs of two servers.
func Compare(requests, expected, actual []byte) (calls []Call) {
	a, b := streams(expected), streams(actual)
	for r := range records(requests) {
		if r.tag == 'm' {
			i := len(calls) + 1 // The first stream is the greeting.
			calls = append(calls, Call{string(r.text), i < len(a) && i < len(b) && bytes.Equal(a[i], b[i])})
		}
	}
	return calls
}
