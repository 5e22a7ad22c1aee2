// The counts that say how far rc is.

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"text/tabwriter"
	"time"
)

// count is one measurement.
type count struct {
	passed, total int
	note          string
}

func (c count) String() string {
	text := fmt.Sprintf("%d of %d", c.passed, c.total)
	if c.passed < c.total {
		text += fmt.Sprintf(" (%.1f %%)", float64(1000*c.passed/c.total)/10) // Never rounded up.
	}
	if c.note != "" {
		text += "; " + c.note
	}
	return text
}

// record stores the latest count of a measure for one subject, such as a crate.
func (w *workspace) record(measure, subject string, c count) error {
	if err := os.MkdirAll(w.path("results", measure), 0o755); err != nil {
		return err
	}
	line := fmt.Appendf(nil, "%d %d %q\n", c.passed, c.total, c.note)
	return os.WriteFile(w.path("results", measure, subject), line, 0o644)
}

// steps lists what is measured. Its subjects are separated by commas, and "*" is every crate.
var steps = []struct{ title, measure, subjects, command string }{
	{"1 crates of the model", "model", "crates", "model"},
	{"  crates of std that it builds", "std", "model", "progress std model"},
	{"  crates of cargo that it builds", "cargo", "model", "progress cargo model"},
	{"  that toolchain runs a project", "project", "model", "progress cargo model"},
	{"2 items that expand as in rustc", "expansion", "*", "compare expansion all"},
	{"2 signatures that resolve", "signatures", "*", "progress signatures all"},
	{"3 bodies of core, alloc and std that agree", "types", "core,alloc,std", "compare types core,alloc,std"},
	{"  bodies of all crates that agree", "types", "*", "compare types all"},
	{"4 our programs on both C libraries", "programs", "gnu,musl", "progress programs"},
	{"5 run-pass tests", "run-pass", "gnu", "progress run-pass"},
	{"5 library tests", "library", "coretests on gnu,alloctests on gnu,allocinternals on gnu", "progress library"},
	{"6 calls of macros with equal tokens", "macros", "calls", "compare macros"},
	{"7 the first rustc prints its version", "first", "version", "progress first"},
	{"  its hello world equals the model's", "first", "hello", "compare hello"},
	{"8 run-pass tests with the model's LLVM IR", "first", "ir", "compare ir"},
	{"  libraries of std that equal the model's", "first", "std", "compare libraries"},
	{"9 crates of std that the first rustc builds", "std", "first", "progress std first"},
	{"  crates of cargo that it builds", "cargo", "first", "progress cargo first"},
	{"  that toolchain runs a project", "project", "first", "progress cargo first"},
	{"  x.py finishes stage 1 with it", "stage1", "first", "progress stage1 first"},
}

func (w *workspace) progress(_, _ string) error {
	table := tabwriter.NewWriter(os.Stdout, 0, 0, 2, ' ', 0)
	for _, step := range steps {
		subjects := strings.Split(step.subjects, ",")
		if step.subjects == "*" {
			subjects = nil
			for _, crate := range w.builder.Table {
				subjects = append(subjects, crate.ID)
			}
		}
		if sum, oldest := sumCounts(w.path("results", step.measure), subjects); oldest.IsZero() {
			fmt.Fprintf(table, "%s\tnever\trun tools/rc/%s\n", step.title, step.command)
		} else {
			fmt.Fprintf(table, "%s\t%s\t%s\n", step.title, oldest.Format("Jan 2 15:04"), sum)
		}
	}
	return table.Flush()
}

// sumCounts adds the stored counts, and returns the time of the oldest.
func sumCounts(directory string, subjects []string) (sum count, oldest time.Time) {
	measured := 0
	for _, subject := range subjects {
		var c count
		text, _ := os.ReadFile(filepath.Join(directory, subject))
		file, err := os.Stat(filepath.Join(directory, subject))
		if n, _ := fmt.Sscanf(string(text), "%d %d %q", &c.passed, &c.total, &c.note); n < 3 || err != nil {
			continue
		}
		measured++
		if measured == 1 || file.ModTime().Before(oldest) {
			oldest = file.ModTime()
		}
		sum = count{sum.passed + c.passed, sum.total + c.total, c.note}
	}
	if len(subjects) > 1 {
		sum.note = fmt.Sprintf("%d of %d parts measured", measured, len(subjects))
	}
	return sum, oldest
}
