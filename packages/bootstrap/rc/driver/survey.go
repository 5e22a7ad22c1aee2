// Surveys: one phase on a whole crate, whether or not a program would reach its definitions.

package driver

import (
	"strings"

	"rc/check"
	"rc/defs"
	"rc/items"
	"rc/types"
)

// Survey is a phase that can run on single definitions.
type Survey struct {
	applies func(*Phases, *defs.Def) bool
	run     func(*Phases, *defs.Def) any
}

// Surveys has each survey by the name of its command.
var Surveys = map[string]Survey{
	"signatures": {
		func(*Phases, *defs.Def) bool { return true },
		func(p *Phases, def *defs.Def) any { p.Items.Resolve(def); return nil },
	},
	"check": {
		func(_ *Phases, def *defs.Def) bool { return check.HasBody(def) && items.Root(def) == def },
		func(p *Phases, def *defs.Def) any { return p.Typed(def) },
	},
	"lower": {
		func(_ *Phases, def *defs.Def) bool { return check.HasBody(def) },
		func(p *Phases, def *defs.Def) any { return p.Graph(def) },
	},
	"evaluate": {(*Phases).isConcreteConstant, (*Phases).value},
}

func (p *Phases) isConcreteConstant(def *defs.Def) bool {
	return (def.Kind == defs.Const || def.Kind == defs.Static) && check.HasBody(def) &&
		len(p.Items.Generics(def).Params) == 0
}

func (p *Phases) value(def *defs.Def) any {
	if def.Kind == defs.Static {
		return p.Evaluator.Static(def)
	}
	return p.Evaluator.Const(types.NewUnevaluated(def, nil), nil)
}

// Run surveys the definitions of a crate whose paths contain name, and passes each result to done.
func (s Survey) Run(p *Phases, crate *defs.Crate, name string, done func(result any)) (failures []Failure) {
	for _, def := range crate.Defs {
		if name != "" && !strings.Contains(def.String(), name) {
			continue
		}
		cause := Guard(func() {
			if s.applies(p, def) {
				done(s.run(p, def))
			}
		})
		if cause != nil {
			failures = append(failures, newFailure(def.String(), def, cause))
		}
	}
	return failures
}
