// Package lower turns a typed tree into a graph of basic blocks. This is where Rust's order of evaluation and its
// rules of ownership become explicit code.
//
// One pass over the tree builds the graph: expr.go and place.go are its core, scope.go and extend.go decide when
// values are dropped, and match.go compiles patterns. That pass only notes where places are initialized, moved and
// dropped. Then moves.go computes which places can hold a value at each drop, and drops.go writes the real drops.
package lower

import (
	"rc/capture"
	"rc/defs"
	"rc/items"
	"rc/mir"
	"rc/solve"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// Lowerer lowers each body once, while it is still generic.
type Lowerer struct {
	solver    *solve.Solver
	typed     func(*defs.Def) *thir.Body
	asPattern func(constant *types.Type) *thir.Pat
	graphs    map[*defs.Def]*mir.Body
}

// New returns a Lowerer. The function typed gives a definition's typed tree, with its captures.
// The function asPattern gives the value of a constant as a pattern of literals.
func New(solver *solve.Solver, typed func(*defs.Def) *thir.Body, asPattern func(*types.Type) *thir.Pat) *Lowerer {
	return &Lowerer{solver: solver, typed: typed, asPattern: asPattern, graphs: map[*defs.Def]*mir.Body{}}
}

// Graph returns the body of a function, closure, constant or static.
func (l *Lowerer) Graph(def *defs.Def) *mir.Body {
	if l.graphs[def] == nil {
		l.graphs[def] = l.lower(l.typed(def))
	}
	return l.graphs[def]
}

// builder holds the state of one body.
type builder struct {
	*Lowerer
	*mir.Builder
	env      *solve.Env
	constant bool       // Only the interpreter runs this body.
	promoted bool       // The body is an expression that was promoted out of another.
	nowhere  *mir.Place // The destination for values of the types `()` and `!`.

	variables map[*thir.Variable]*mir.Place
	captures  []capturedPlace

	scopes      []*scope
	extended    map[any]*scope // For the temporary of a *thir.Expr, or the variables of a *thir.Stmt.
	temporaries map[*thir.Expr]*mir.Place
	breaks      map[*thir.Label]target // With nil for `return`.
	continues   map[*thir.Label]target
	exits       map[exitStep]*mir.Block

	roots map[mir.Local]*movePath // The locals whose moves are tracked.
}

func (l *Lowerer) newBuilder(def *defs.Def, result *types.Type, params ...*types.Type) *builder {
	b := &builder{
		Lowerer:     l,
		Builder:     mir.NewBuilder(def, result, params...),
		env:         l.solver.Env(items.Root(def)),
		constant:    def.Kind != defs.Fn && def.Kind != defs.Closure,
		variables:   map[*thir.Variable]*mir.Place{},
		extended:    map[any]*scope{},
		temporaries: map[*thir.Expr]*mir.Place{},
		breaks:      map[*thir.Label]target{},
		continues:   map[*thir.Label]target{},
		exits:       map[exitStep]*mir.Block{},
		roots:       map[mir.Local]*movePath{},
	}
	b.nowhere = b.Temp(types.Unit)
	return b
}

func (l *Lowerer) lower(body *thir.Body) *mir.Body {
	params := make(types.Args, len(body.Params))
	for i, pat := range body.Params {
		params[i] = pat.Type
	}
	if body.Def.Kind == defs.Closure {
		params = types.Args{l.receiver(body, params), types.NewTuple(params...)}
	}
	b := l.newBuilder(body.Def, body.Result, params...)
	exit := b.here(b.NewBlock())
	exit.result = mir.Local(0).Place()
	b.breaks[nil] = exit

	b.push(forVariables)
	switch {
	case b.constant:
		// What `let` would extend lives forever in a constant.
		b.extendBorrows(body.Value, &scope{})
	case body.Def.Kind == defs.Closure:
		b.closureParams(body)
	default:
		for i, pat := range body.Params {
			b.param(mir.Local(1+i).Place(), pat)
		}
	}
	b.terminating(exit.result, body.Value)
	b.pop()
	b.Enter(exit.block)
	return b.finish()
}

// finish returns from the current block, and completes the body.
func (b *builder) finish() *mir.Body {
	b.End(&mir.Return{})
	b.Body.Simplify()
	if len(b.roots) > 0 {
		b.elaborateDrops()
		b.Body.Simplify()
	}
	return b.Body
}

// param binds a parameter. What its pattern leaves behind is dropped after the pattern's variables.
func (b *builder) param(place *mir.Place, pat *thir.Pat) {
	b.own(place, b.innermost())
	if variable := plainVariable(pat); variable != nil {
		b.variables[variable] = place
	} else {
		b.destructure(place, pat, b.innermost(), b.NewBlock())
	}
}

// receiver returns the type of a closure's first parameter.
func (l *Lowerer) receiver(body *thir.Body, params types.Args) *types.Type {
	parent := l.solver.Items.Generics(body.Def).Identity
	closure := types.NewClosure(body.Def, parent, types.NewFnPtr(params, body.Result))
	if body.Kind == types.FnOnce {
		return closure
	}
	return types.NewRef(closure, body.Kind == types.FnMut)
}

// closureParams binds a closure's captures and the fields of its tuple.
func (b *builder) closureParams(body *thir.Body) {
	self := mir.Local(1).Place()
	if body.Kind == types.FnOnce {
		b.own(self, b.innermost())
	} else {
		self = self.Deref(b.Body.TypeOf(self).Elem())
	}
	for i, t := range capture.FieldTypes(body) {
		captured, field := body.Captures[i], self.Field(0, i, t)
		if captured.Mode != thir.ByValue {
			field = field.Deref(t.Elem())
		}
		b.captures = append(b.captures, capturedPlace{outer: b.place(captured.Place), field: field})
	}
	for i, pat := range body.Params {
		b.param(b.Compute(pat.Type, mir.Local(2).Place().Field(0, i, pat.Type)), pat)
	}
}

// needsDrop reports whether some instance of a type may have drop glue. Using a place of such a type moves it.
func (b *builder) needsDrop(t *types.Type) bool { return hasValue(t) && b.solver.NeedsDrop(b.env, t) }

func isPrimitive(t *types.Type) bool { return t.IsScalar() || t.Kind == types.Ref }

// callLang calls a method of a trait that is a lang item, or with an empty method, a function that is one.
func (b *builder) callLang(at syntax.Node, result *mir.Place, lang, method string, generics types.Args,
	args ...mir.Operand) {
	def := b.solver.Items.Lang(lang)
	if method != "" {
		def = items.Member(def, method)
	}
	callee := &mir.ZeroSized{Type: types.NewFnDef(def, generics)}
	b.Emit(&mir.Call{Span: at.Where(), Result: result, Callee: callee, Args: args})
}
