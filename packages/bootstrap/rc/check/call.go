// This file checks calls of functions, closures and methods.

package check

import (
	"cmp"

	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

func fnItem(at syntax.Node, def *defs.Def, args types.Args) *thir.Expr {
	return node(at, types.NewFnDef(def, args), &thir.FnItem{})
}

func (b *body) mayImplement(trait string, args ...*types.Type) bool {
	return b.infer.MayHold(types.Implements(b.items.Lang(trait), args...))
}

// traitMethod requires a trait that is a lang item, and returns one of its methods with its signature.
func (b *body) traitMethod(at syntax.Node, lang, name string, args ...*types.Type) (*thir.Expr, *types.Type) {
	trait := b.items.Lang(lang)
	b.infer.Require(at, types.Implements(trait, args...))
	callee := fnItem(at, items.Member(trait, name), args)
	return callee, b.signature(at, callee.Type)
}

// callTraits lists the call traits in the order in which a call tries them.
var callTraits = []struct {
	lang, method string
	kind         types.ClosureKind
}{{"fn", "call", types.Fn}, {"fn_mut", "call_mut", types.FnMut}, {"fn_once", "call_once", types.FnOnce}}

func (b *body) call(e *syntax.CallExpr, want expectation) *thir.Expr {
	callee := b.expr(e.Callee, anything)
	for t, derefs := range b.autoderef(e, callee.Type) {
		switch t = b.known(e, t); {
		case t.Kind == types.FnDef || t.Kind == types.FnPtr:
			b.adjust(callee, derefs...)
			signature := b.signature(e, t)
			return node(e, signature.Result(), directCall(callee, b.arguments(e, e.Args, signature, want)))
		case t.Kind == types.Closure && b.infer.ClosureKinds[t.Def] == types.UnknownKind:
			b.adjust(callee, derefs...)
			args := b.tupledArguments(e, t.ClosureSig(), want)
			return node(e, t.ClosureSig().Result(), &thir.ClosureCall{Callee: callee, Args: args})
		case t.Kind == types.Ref && len(derefs) == 0:
			// `f()` with `f: &mut F` calls `*f`, so that f itself need not be mutable.
			continue
		}
		params := types.NewTuple(b.newVars(len(e.Args))...)
		for _, trait := range callTraits {
			if !b.mayImplement(trait.lang, t, params) {
				continue
			}
			method, signature := b.traitMethod(e.Callee, trait.lang, trait.method, t, params)
			if trait.kind != types.FnOnce {
				derefs = append(derefs, borrowing(signature.Args[0]))
			}
			b.adjust(callee, derefs...)
			args := b.tupledArguments(e, types.NewFnPtr(b.resolve(params).Args, signature.Result()), want)
			return node(e, signature.Result(), &thir.Call{Callee: method, Args: []*thir.Expr{callee, args}})
		}
	}
	syntax.Fail(e, "`%s` cannot be called", callee.Type)
	return nil
}

// directCall builds the value in place if the callee names a constructor.
func directCall(callee *thir.Expr, args []*thir.Expr) thir.ExprKind {
	if _, named := callee.Kind.(*thir.FnItem); !named || callee.Type.Def.Kind == defs.Fn {
		return &thir.Call{Callee: callee, Args: args}
	}
	adt := &thir.Adt{Variant: items.VariantIndex(callee.Type.Def)}
	for i, arg := range args {
		adt.Fields = append(adt.Fields, thir.FieldInit{Index: i, Value: arg})
	}
	return adt
}

func (b *body) methodCall(e *syntax.MethodCallExpr, want expectation) *thir.Expr {
	receiver := b.expr(e.Receiver, anything)
	found := b.probeMethod(e, b.known(e.Receiver, receiver.Type))
	b.adjustReceiver(receiver, found)
	args := b.memberArgs(found.item, b.parentArgs(found.candidate), e.Method)
	b.unify(e, b.infer.Normalize(e, b.items.Signature(found.item).Args[0].Subst(args)), receiver.Type)

	args = b.infer.ResolveArgs(args)
	callee := fnItem(e.Method, found.item, args)
	signature := b.signature(e, callee.Type)
	b.infer.RequirePredicates(e.Method, found.item, args)
	rest := b.arguments(e, e.Args, signature.WithArgs(signature.Args[1:]), want)
	return node(e, signature.Result(), &thir.Call{Callee: callee, Args: append([]*thir.Expr{receiver}, rest...)})
}

// adjustReceiver repeats the steps of the probe, this time with their effects.
func (b *body) adjustReceiver(receiver *thir.Expr, found pick) {
	for _, derefs := range b.autoderef(receiver, receiver.Type) {
		if len(derefs) == found.derefs {
			b.adjust(receiver, derefs...)
			break
		}
	}
	t := b.known(receiver, receiver.Type)
	switch passed := found.passing.apply(t); {
	case found.passing == asConstPointer:
		b.adjust(receiver, converting(thir.MutToConstPointer, passed))
	case found.passing != byValue:
		b.adjust(receiver, borrowing(passed))
	case t.Kind == types.Ref:
		b.adjust(receiver, reborrowing(t)...)
	}
	if found.unsize {
		b.adjust(receiver, converting(thir.Unsize, found.passing.apply(types.NewSlice(t.Elem()))))
	}
}

func (b *body) tupledArguments(e *syntax.CallExpr, signature *types.Type, want expectation) *thir.Expr {
	return node(e, types.NewTuple(signature.Params()...), &thir.Tuple{Elems: b.arguments(e, e.Args, signature, want)})
}

// arguments checks closures last, so that the other arguments can decide their signatures.
func (b *body) arguments(at syntax.Node, args []syntax.Expr, signature *types.Type, want expectation) []*thir.Expr {
	params := signature.Params()
	if len(args) < len(params) || len(args) > len(params) && !signature.Variadic {
		syntax.Fail(at, "expected %d arguments, found %d", len(params), len(args))
	}
	hints := b.expectedInputs(at, params, signature.Result(), want)
	typed := make([]*thir.Expr, len(args))
	for i, param := range params {
		if _, isClosure := unparen(args[i]).(*syntax.ClosureExpr); !isClosure {
			typed[i] = b.argument(args[i], param, hints[i])
		}
	}
	b.infer.Solve()
	for i, arg := range args {
		if i >= len(params) {
			typed[i] = b.expr(arg, anything)
		} else if typed[i] == nil {
			typed[i] = b.argument(arg, params[i], hints[i])
		}
	}
	return typed
}

func (b *body) argument(arg syntax.Expr, param, hint *types.Type) *thir.Expr {
	want := b.forValue(hint)
	typed := b.expr(arg, want)
	target := b.resolve(cmp.Or(want.exact(), param))
	b.coerce(typed, target)
	b.unify(arg, param, target)
	return typed
}
