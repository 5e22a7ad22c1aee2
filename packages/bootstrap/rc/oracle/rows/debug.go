// This file reads what Rust's `{:#?}` prints.

package rows

import (
	"bufio"
	"strings"
)

// value is `label: text,` on one line, or `label: text {`, the lines of its parts, and `},`.
type value struct {
	label, text string
	brackets    string
	parts       []*value
}

var bracketPairs = map[byte]string{'(': "()", '[': "[]", '{': "{}"}

// readValue returns the next value, or nil at a closing bracket or the end.
func readValue(lines *bufio.Scanner) *value {
	line := ""
	for line == "" && lines.Scan() {
		line = strings.TrimLeft(lines.Text(), " ")
	}
	if line == "" || strings.Contains(")]}", line[:1]) {
		return nil
	}
	// The name of an `impl Trait` parameter is its source text, which may take several lines.
	for strings.LastIndex(line, "impl ") > strings.LastIndex(line, "/#") && continues(line) && lines.Scan() {
		line += " " + strings.TrimLeft(lines.Text(), " ")
	}
	v := &value{text: strings.TrimSuffix(line, ","), brackets: bracketPairs[line[len(line)-1]]}
	if n := wordLength(line); strings.HasPrefix(line[n:], ": ") {
		v.label, v.text = line[:n], v.text[n+2:]
	}
	if v.brackets != "" {
		v.text = strings.TrimRight(v.text[:len(v.text)-1], " ")
		for part := readValue(lines); part != nil; part = readValue(lines) {
			v.parts = append(v.parts, part)
		}
	}
	return v
}

// continues reports whether the last `impl` in a line is neither in a string nor in a path such as `a::<impl T>::f`.
func continues(line string) bool {
	rest := line[strings.LastIndex(line, "impl "):]
	return line[0] != '"' && !strings.HasSuffix(line, "::<"+rest) && !strings.Contains(rest, "bound_vars")
}

func wordLength(text string) int {
	for i, c := range []byte(text) {
		if !(c == '_' || c >= 0x80 || '0' <= c && c <= '9' || 'a' <= c|0x20 && c|0x20 <= 'z') {
			return i
		}
	}
	return len(text)
}

// field returns a field, also through wrappers such as Some(…), or an empty value.
func (v *value) field(label string) *value {
	for _, part := range v.parts {
		if part.label == label {
			return part
		}
	}
	if len(v.parts) == 1 && v.brackets == "()" {
		return v.parts[0].field(label)
	}
	return &value{}
}

// String returns the value on one line, as `{:?}` prints it.
func (v *value) String() string {
	if v.brackets == "" {
		return v.text
	}
	var parts []string
	for _, part := range v.parts {
		if part.label == "" {
			parts = append(parts, part.String())
		} else {
			parts = append(parts, part.label+": "+part.String())
		}
	}
	if v.brackets == "{}" {
		return v.text + " { " + strings.Join(parts, ", ") + " }"
	}
	return v.text + v.brackets[:1] + strings.Join(parts, ", ") + v.brackets[1:]
}
