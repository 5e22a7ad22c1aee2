// The commands that run one phase on whole crates.

package main

import (
	"fmt"
	"os"
	"strings"

	"rc/defs"
	"rc/driver"
)

func (c *command) survey(session *driver.Session) error {
	var failures []driver.Failure
	for _, name := range strings.Split(c.crate, ",") {
		crate, err := session.Load(name)
		if err != nil {
			return err
		}
		if c.verb == "expand" {
			failures = append(failures, c.expand(session, crate)...)
			continue
		}
		passed := 0
		failed := driver.Surveys[c.verb].Run(session.Phases, crate, c.name, func(result any) {
			passed++
			if text, ok := result.(fmt.Stringer); ok && c.print {
				fmt.Println(text)
			}
		})
		if passed+len(failed) == 0 && c.name != "" {
			return fmt.Errorf("%s has nothing for `rc %s` whose path contains %q", name, c.verb, c.name)
		}
		fmt.Printf("%s: %d of %d pass\n", name, passed, passed+len(failed))
		failures = append(failures, failed...)
	}
	driver.Report(os.Stdout, failures, c.examples)
	if len(failures) > 0 {
		return fmt.Errorf("%d failed", len(failures))
	}
	return nil
}

func (c *command) expand(session *driver.Session, crate *defs.Crate) (failures []driver.Failure) {
	fmt.Printf("%s: %d definitions\n", crate.ID, len(crate.Defs))
	for _, cause := range session.Loader.Names.Unresolved(crate) {
		failures = append(failures, driver.Failure{Name: crate.ID, Error: *cause})
	}
	return failures
}
