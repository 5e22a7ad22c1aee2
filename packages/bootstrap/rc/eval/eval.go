// Package eval computes constants and statics, by interpreting their graphs on bytes with relocations.
//
// It uses the layouts and instances of the generated code, so its memory can be emitted as it is. It calls any
// function that has a body, and does not look for undefined behavior: rustc has accepted the program. Each local is
// an allocation that is never freed, so whatever a result points to stays alive.
package eval

import (
	"slices"

	"rc/defs"
	"rc/layout"
	"rc/mir"
	"rc/mono"
	"rc/solve"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// Evaluator memoizes the values of constants. It implements mono.Constants.
type Evaluator struct {
	program  *mono.Program
	solver   *solve.Solver
	graph    func(*defs.Def) *mir.Body
	results  map[initializer]place // An entry without a layout is being computed.
	generic  map[*types.Type]*types.Type
	patterns map[*types.Type]*thir.Pat
	depth    int
}

type initializer struct {
	body *mir.Body
	args *types.Type
}

// New returns an evaluator that gets the bodies of constants from graph.
func New(program *mono.Program, solver *solve.Solver, graph func(*defs.Def) *mir.Body) *Evaluator {
	return &Evaluator{
		program: program, solver: solver, graph: graph,
		results:  map[initializer]place{},
		generic:  map[*types.Type]*types.Type{},
		patterns: map[*types.Type]*thir.Pat{},
	}
}

// Const returns the value of a mir.Const in the instance with these arguments.
func (e *Evaluator) Const(value *types.Type, args types.Args) *mono.Memory {
	return e.constant(value, args).address.target.(*mono.Memory)
}

// Promoted returns what a mir.Promoted points to.
func (e *Evaluator) Promoted(body *mir.Body, args types.Args) *mono.Memory {
	return e.initialize(body, args).address.target.(*mono.Memory)
}

// Static returns the initial value of a static.
func (e *Evaluator) Static(def *defs.Def) *mono.Memory { return e.Promoted(e.graph(def), nil) }

// Evaluate turns an Unevaluated into a Value. It returns nil if the value depends on a parameter.
func (e *Evaluator) Evaluate(constant *types.Type) *types.Type {
	if !constant.Has(types.HasParam) {
		return e.asValue(constant)
	}
	// An array's length inherits generic parameters, but rarely uses them. Only running it can tell.
	if _, tried := e.generic[constant]; !tried {
		e.generic[constant] = nil
		syntax.Catch(func() { e.generic[constant] = e.asValue(constant) })
	}
	return e.generic[constant]
}

func (e *Evaluator) asValue(constant *types.Type) *types.Type {
	result := e.constant(constant, nil)
	switch t := result.Type; {
	case t.Width() > 0:
		return types.NewValue(t, e.bits(result))
	case t.IsEnum() && len(result.Variants[e.variantOf(result)].Fields) == 0:
		return types.NewValue(t, result.Variants[e.variantOf(result)].Discriminant)
	}
	syntax.Fail(constant.Def, "a constant of type %v is not supported as a generic argument", result.Type)
	return nil
}

// constant evaluates an Unevaluated, Param or Value. Without arguments, parameters stand for themselves.
func (e *Evaluator) constant(value *types.Type, args types.Args) place {
	if len(args) > 0 {
		value = value.Subst(args)
	}
	switch value.Kind {
	case types.Value:
		return e.fromValue(value)
	case types.Unevaluated:
		found := solve.Resolved{Kind: solve.Item, Def: value.Def, Args: e.solver.Normalize(nil, value.Args.Key()).Args}
		if found.Def.Kind == defs.Const {
			found = e.solver.Resolve(found.Def, found.Args)
		}
		if found.Kind == solve.Item {
			return e.initialize(e.graph(found.Def), found.Args)
		}
	}
	fail("the constant %v depends on a generic parameter", value)
	return place{}
}

func (e *Evaluator) fromValue(value *types.Type) place {
	result := allocate(e.program.Layouts.Of(value.Args[0]))
	if result.Type.IsEnum() {
		has := func(variant layout.Variant) bool { return variant.Discriminant == value.Bits }
		e.setVariant(result, slices.IndexFunc(result.Variants, has))
	} else {
		e.setBits(result, value.Bits)
	}
	return result
}

// initialize runs the body of a constant or static, once for each list of arguments.
func (e *Evaluator) initialize(body *mir.Body, args types.Args) place {
	key := initializer{body, args.Key()}
	if result, started := e.results[key]; result.Layout != nil {
		return result
	} else if started {
		syntax.Fail(body.Def, "the value of %v depends on itself", body.Def)
	}
	e.results[key] = place{}
	defer func() {
		if e.results[key].Layout == nil {
			delete(e.results, key)
		}
	}()
	f := e.newFrame(body, args)
	f.run()
	// The extended temporaries of a `static mut` are as writable as the static.
	if body.Def.Kind == defs.Static && body.Def.Item().Kind.(*syntax.StaticItem).Mutable {
		for _, local := range f.locals[1:] {
			if memory, ok := local.address.target.(*mono.Memory); ok {
				memory.Mutable = true
			}
		}
	}
	e.results[key] = f.local(0)
	return f.local(0)
}

// fail abandons the evaluation. The innermost frame supplies the position.
func fail(format string, args ...any) { syntax.Fail(syntax.Span{}, format, args...) }
