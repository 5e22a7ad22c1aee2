// This file checks closures and const blocks, which are inferred together with the body around them.

package check

import (
	"cmp"

	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// nest runs check in a frame of its own.
func (b *body) nest(tree *thir.Body, check func()) {
	outer := b.frame
	b.frame = frame{owner: tree.Def}
	check()
	b.frame = outer
	b.nested = append(b.nested, tree)
}

func (b *body) constBlock(e *syntax.ConstBlockExpr, want expectation) *thir.Expr {
	tree := &thir.Body{Def: b.names.DefOf(e)}
	b.nest(tree, func() { tree.Value = b.expr(e.Body, want) })
	tree.Result = tree.Value.Type
	return node(e, tree.Result, &thir.ConstBlock{Body: tree})
}

func (b *body) closure(e *syntax.ClosureExpr, want expectation) *thir.Expr {
	expected, kind := b.expectedClosure(e, b.resolve(cmp.Or(want.hint, types.Unit)))
	params := make(types.Args, len(e.Params))
	for i, param := range e.Params {
		params[i] = b.written(param.Type)
	}
	signature := types.NewFnPtr(params, b.written(e.Result))
	if expected != nil {
		b.infer.Unify(expected, signature) // If they disagree, the written signature stands alone.
	}
	tree := &thir.Body{Def: b.names.DefOf(e), Move: e.Move, Kind: kind}
	if kind != types.UnknownKind {
		b.infer.ClosureKinds[tree.Def] = kind
	}
	b.nest(tree, func() { b.function(tree, e.Params, b.infer.Resolve(signature), e.Body) })
	return node(e, types.NewClosure(tree.Def, b.items.Generics(b.root).Identity, signature), &thir.Closure{Body: tree})
}

// expectedClosure reads a signature and a kind off the bounds of the expected type: the first signature, and the kind
// that satisfies all of them.
func (b *body) expectedClosure(at syntax.Node, hint *types.Type) (signature *types.Type, kind types.ClosureKind) {
	if hint.Kind == types.FnPtr {
		return types.NewFnPtr(hint.Params(), hint.Result()), types.Fn
	}
	for _, bound := range b.boundsOf(hint) {
		if b.infer.Resolve(bound.Self()) != hint {
			continue
		}
		for _, trait := range callTraits {
			if bound.Def.Lang == trait.lang {
				kind = min(cmp.Or(kind, types.FnOnce), trait.kind)
			}
		}
		if bound.Def.Lang != "fn_once_output" || signature != nil {
			continue
		}
		if params := b.infer.Shallow(bound.Args[1]); params.Kind == types.Tuple {
			found := b.infer.Resolve(b.infer.Normalize(at, types.NewFnPtr(params.Args, bound.Equals)))
			if hint.Kind != types.Var || !found.Contains(hint) {
				signature = found
			}
		}
	}
	return signature, kind
}

// boundsOf lists what is demanded of a variable, or promised by an opaque or dyn type.
func (b *body) boundsOf(t *types.Type) (bounds []types.Predicate) {
	switch t.Kind {
	case types.Var:
		return b.items.Elaborate(b.infer.PendingOn(t))
	case types.Opaque:
		for _, bound := range b.items.Bounds(t.Def) {
			bounds = append(bounds, bound.Subst(t.Args))
		}
	case types.Dyn:
		return b.items.ObjectBounds(t)
	}
	return bounds
}
