// The commands that generate code.

package main

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"

	"rc/driver"
	"rc/llvm"
)

func (c *command) build(session *driver.Session) error {
	crate, err := session.Load(c.crate)
	if err != nil {
		return err
	}
	program, traps, err := session.Generate(crate)
	driver.Report(os.Stderr, traps, c.examples)
	switch {
	case err != nil:
		return err
	case c.verb == "ir":
		if c.tools.Optimize {
			program = program.Inlined()
		}
		name := strings.ReplaceAll(c.name, "::", ".")
		unwanted := func(s *llvm.Symbol) bool { return !strings.Contains(s.Name, name) }
		_, err = os.Stdout.Write(llvm.Module(slices.DeleteFunc(program.Symbols, unwanted)))
		return err
	}
	if err := driver.CheckTraps(traps, c.traps); err != nil {
		return err
	}
	return c.tools.Build(program, c.output)
}

func (c *command) batch(session *driver.Session) error {
	batch, lines := driver.NewBatch(&c.tools), bufio.NewScanner(os.Stdin)
	for lines.Scan() {
		answer := "ok"
		if traps, err := buildRequest(session, batch, strings.Split(lines.Text(), "\t")); err != nil {
			answer = "error\t" + oneLine(describe(err))
		} else if len(traps) > 0 {
			answer = "ok\t" + oneLine(traps[0].String())
		}
		fmt.Println(answer)
	}
	return lines.Err()
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

func buildRequest(session *driver.Session, batch *driver.Batch, request []string) (traps []driver.Failure, err error) {
	if len(request) != 3 {
		return nil, errors.New("expected a file, an edition and an output, separated by tabs")
	}
	if session.Edition, err = parseEdition(request[1]); err != nil {
		return nil, err
	}
	crate, err := session.Load(request[0])
	if err != nil {
		return nil, err
	}
	program, traps, err := session.Generate(crate)
	if err != nil {
		return nil, err
	}
	return traps, batch.Build(program, request[2])
}
