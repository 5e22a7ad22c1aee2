// Source files, and the translation of positions to lines and columns.

package syntax

import (
	"fmt"
	"sort"
	"strings"
	"unicode/utf8"
)

// File is a source file.
type File struct {
	Name, Text string
	base       Pos
	lines      []int // The offset of each line, computed on first use.
}

// files holds every file of this run, in the order of their positions.
var files []*File

// AddFile gives a text its range of positions. As rustc does, it drops a byte order mark and turns CRLF into LF.
func AddFile(name, text string) *File {
	text = strings.ReplaceAll(strings.TrimPrefix(text, "\uFEFF"), "\r\n", "\n")
	file := &File{Name: name, Text: text, base: 1}
	if len(files) > 0 {
		last := files[len(files)-1]
		file.base = last.base + Pos(len(last.Text)) + 1
	}
	files = append(files, file)
	return file
}

// Position is a place in a file. Lines and columns start at 1, and columns count characters.
type Position struct {
	File         string
	Line, Column int
}

func (p Position) String() string { return fmt.Sprintf("%s:%d:%d", p.File, p.Line, p.Column) }

// Position finds the file, line and column.
func (p Pos) Position() Position {
	index := sort.Search(len(files), func(i int) bool { return files[i].base > p })
	if index == 0 {
		return Position{File: "<unknown>"}
	}
	file := files[index-1]
	if file.lines == nil {
		file.lines = []int{0}
		for i := range len(file.Text) {
			if file.Text[i] == '\n' {
				file.lines = append(file.lines, i+1)
			}
		}
	}
	offset := int(p - file.base)
	line := sort.SearchInts(file.lines, offset+1)
	return Position{file.Name, line, utf8.RuneCountInString(file.Text[file.lines[line-1]:offset]) + 1}
}

func (s Span) String() string { return s.Lo.Position().String() }

// To joins two spans. If one is from a macro's body and the other from its arguments, the result is the former.
func (s Span) To(end Span) Span {
	switch {
	case s.Context == end.Context:
		return Span{min(s.Lo, end.Lo), max(s.Hi, end.Hi), s.Context}
	case s.Context > end.Context: // The marks on a body are newer than those on the arguments.
		return s
	}
	return end
}
