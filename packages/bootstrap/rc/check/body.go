// This file holds the state of one item's inference, and starts the pass.

package check

import (
	"rc/defs"
	"rc/items"
	"rc/solve"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// body checks an item together with its closures and const blocks.
type body struct {
	*Checker
	frame
	root       *defs.Def
	enabled    map[string]bool // The crate's unstable features.
	infer      *solve.Infer
	scope      *items.Scope
	variables  map[*defs.Local]*thir.Variable
	breakables map[syntax.Expr]*breakable
	overloaded map[*thir.Expr]overloadedPlace // By the call of deref or index.
	nested     []*thir.Body
	casts      []pendingCast
	diverging  types.Args // The type variables to which `!` was coerced.
}

// frame is the state that a closure or const block does not share with the code around it.
type frame struct {
	owner    *defs.Def
	returns  *merge
	try      *tryScope
	diverges bool // Control cannot get from the start of the current expression to this point.
}

func newBody(c *Checker, root *defs.Def) *body {
	infer := c.solver.Infer(root)
	return &body{
		Checker:    c,
		frame:      frame{owner: root},
		root:       root,
		enabled:    c.featuresOf(root.Crate),
		infer:      infer,
		scope:      c.items.Scope(root, infer.NewVar),
		variables:  map[*defs.Local]*thir.Variable{},
		breakables: map[syntax.Expr]*breakable{},
		overloaded: map[*thir.Expr]overloadedPlace{},
	}
}

func (b *body) item() *thir.Body {
	tree, code := &thir.Body{Def: b.root}, codeOf(b.root)
	if code == nil {
		syntax.Fail(b.root.Node, "%s has no body", b.root)
	}
	if b.root.Kind == defs.Fn {
		fn := b.root.Node.(*syntax.Item).Kind.(*syntax.FnItem)
		if fn.Async || fn.Variadic {
			syntax.Fail(b.root.Node, "defining an async or variadic function is not supported")
		}
		b.function(tree, fn.Params, b.infer.Normalize(code, b.items.Signature(b.root)), code)
	} else {
		tree.Result = b.infer.Normalize(code, b.items.TypeOf(b.root))
		tree.Value = b.coerced(code, tree.Result)
	}
	b.finish(tree)
	return tree
}

// function checks the parameters and code of a function or closure.
func (b *body) function(tree *thir.Body, params []*syntax.Param, signature *types.Type, code syntax.Expr) {
	tree.Result = b.infer.OpenOpaques(code, signature.Result())
	b.returns = &merge{expected: tree.Result}
	for i, param := range params {
		tree.Params = append(tree.Params, b.pattern(param.Pat, signature.Args[i], thir.ByValue))
	}
	tree.Value = b.merged(b.returns, code)
	b.unify(code, tree.Result, b.returns.result())
}

// resolve returns all that can be known of a type now. Pending obligations run only if the type has variables.
func (b *body) resolve(t *types.Type) *types.Type {
	if t = b.infer.Resolve(t); t.Has(types.HasVar) {
		b.infer.Solve()
		t = b.infer.Resolve(t)
	}
	return t
}

// known resolves a type whose outermost shape must be known by now.
func (b *body) known(at syntax.Node, t *types.Type) *types.Type {
	if t = b.resolve(t); t.Kind == types.Var {
		syntax.Fail(at, "the type must be known at this point")
	}
	return t
}

func (b *body) unify(at syntax.Node, want, found *types.Type) {
	if !b.infer.Unify(want, found) {
		b.mismatch(at, want, found)
	}
}

func (b *body) mismatch(at syntax.Node, want, found *types.Type) {
	syntax.Fail(at, "mismatched types: expected `%s`, found `%s`", b.infer.Resolve(want), b.infer.Resolve(found))
}

func (b *body) newVars(count int) types.Args {
	vars := make(types.Args, count)
	for i := range vars {
		vars[i] = b.infer.NewVar()
	}
	return vars
}

// written returns the type of an annotation, or a variable if there is none.
func (b *body) written(t syntax.Type) *types.Type {
	if t == nil {
		return b.infer.NewVar()
	}
	return b.admit(t, b.scope.Type(t))
}

// admit normalizes a type that the source names. Its bounds hold in a valid program, but may still decide a variable.
func (b *body) admit(at syntax.Node, t *types.Type) *types.Type {
	if t.Has(types.HasVar) && t.Kind != types.Var {
		b.infer.WellFormed(at, t)
	}
	return b.infer.Normalize(at, t)
}

// typeOf returns the type of a field, constant, static or impl under these generic arguments.
func (b *body) typeOf(at syntax.Node, def *defs.Def, args types.Args) *types.Type {
	return b.infer.Normalize(at, b.items.TypeOf(def).Subst(args))
}

// signature returns the signature of a function item, function pointer or closure.
func (b *body) signature(at syntax.Node, callee *types.Type) *types.Type {
	switch callee.Kind {
	case types.FnDef:
		return b.infer.Normalize(at, b.items.Signature(callee.Def).Subst(callee.Args))
	case types.Closure:
		return callee.ClosureSig()
	}
	return callee
}

func node(at syntax.Node, t *types.Type, kind thir.ExprKind) *thir.Expr {
	return &thir.Expr{Span: at.Where(), Type: t, Kind: kind}
}
