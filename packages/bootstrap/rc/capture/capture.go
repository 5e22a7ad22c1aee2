// Package capture decides what each closure captures, how, and which call traits it implements.
//
// The rules are those of rustc_hir_typeck/src/upvar.rs. They are visible in a closure's size, and in when and in
// which order captured values are dropped.
package capture

import (
	"slices"

	"rc/defs"
	"rc/thir"
	"rc/types"
)

// Context answers questions about types, under the where-clauses of the item that is analyzed.
type Context interface {
	Lang(name string) *defs.Def
	// IsCopy may be asked about a closure of the same item that has already been analyzed.
	IsCopy(t *types.Type) bool
	HasDestructor(adt *defs.Def) bool
	IsPacked(adt *defs.Def) bool
	FieldTypes(adt *types.Type, variant int) types.Args
	// MakeMutable makes a place go through DerefMut and IndexMut.
	MakeMutable(place *thir.Expr)
}

// Analyze sets the kind and captures of each closure in an item, and turns each ClosureCall into a Call.
func Analyze(cx Context, item *thir.Body) {
	if len(item.Nested) == 0 {
		return
	}
	resolveCalls := thir.Visitor{Expr: func(e *thir.Expr) {
		if call, ok := e.Kind.(*thir.ClosureCall); ok {
			e.Kind = resolveCall(cx, item, call)
		}
	}}
	for _, body := range item.Nested {
		body.Walk(resolveCalls)
		if body.Def.Kind == defs.Closure {
			(&analysis{Context: cx, closure: body, kind: types.Fn}).run()
		}
	}
	item.Walk(resolveCalls)
}

// FieldTypes returns the types of an analyzed closure's fields.
func FieldTypes(closure *thir.Body) types.Args {
	fields := make(types.Args, len(closure.Captures))
	for i, captured := range closure.Captures {
		fields[i] = Value(captured).Type
	}
	return fields
}

// Value returns the expression that initializes a closure's field.
func Value(captured thir.Capture) *thir.Expr {
	if captured.Mode == thir.ByValue {
		return captured.Place
	}
	place, mutable := captured.Place, captured.Mode == thir.ByMutRef
	borrow := &thir.Borrow{Mutable: mutable, Operand: place}
	return &thir.Expr{Span: place.Span, Type: types.NewRef(place.Type, mutable), Kind: borrow, Implicit: true}
}

var callTraits = map[types.ClosureKind]struct {
	lang string
	self thir.Mode
}{
	types.Fn:     {"fn", thir.ByRef},
	types.FnMut:  {"fn_mut", thir.ByMutRef},
	types.FnOnce: {"fn_once", thir.ByValue},
}

// resolveCall calls a closure through the most permissive trait that it implements.
func resolveCall(cx Context, item *thir.Body, call *thir.ClosureCall) *thir.Call {
	closure := call.Callee.Type
	body := item.Nested[slices.IndexFunc(item.Nested, func(b *thir.Body) bool { return b.Def == closure.Def })]
	trait := callTraits[body.Kind]
	if trait.self == thir.ByMutRef {
		cx.MakeMutable(call.Callee)
	}
	members := cx.Lang(trait.lang).Children
	method := members[slices.IndexFunc(members, func(member *defs.Def) bool { return member.Kind == defs.Fn })]
	callee := types.NewFnDef(method, types.Args{closure, call.Args.Type})
	return &thir.Call{
		Callee: &thir.Expr{Span: call.Callee.Span, Type: callee, Kind: &thir.FnItem{}},
		Args:   []*thir.Expr{Value(thir.Capture{Place: call.Callee, Mode: trait.self}), call.Args},
	}
}

// analysis collects the captures of one closure.
type analysis struct {
	Context
	closure   *thir.Body
	kind      types.ClosureKind
	uses      []use  // No use's path begins with that of another.
	mentioned []path // The outer variables that the closure names.
	order     []*thir.Variable
}

type use struct {
	path path
	mode thir.Mode
}

// strength orders the modes, by the kind of closure that each one calls for.
var strength = [...]types.ClosureKind{thir.ByRef: types.Fn, thir.ByMutRef: types.FnMut, thir.ByValue: types.FnOnce}

func (a *analysis) run() {
	a.consume(a.closure.Value)
	// Before 2021, a closure captures the whole of every variable that it names.
	if a.closure.Def.Node.Where().Edition() < 2021 {
		for _, variable := range a.mentioned {
			a.record(variable, thir.ByRef)
		}
	}
	// Variables are in the order of their first use, and the parts of each in the order of its fields.
	slices.SortFunc(a.uses, func(x, y use) int {
		if x.path.variable() == y.path.variable() {
			return slices.Compare(x.path.fields(), y.path.fields())
		}
		return slices.Index(a.order, x.path.variable()) - slices.Index(a.order, y.path.variable())
	})
	for _, u := range a.uses {
		a.closure.Captures = append(a.closure.Captures, thir.Capture{Place: u.path.last(), Mode: u.mode})
	}
	if a.closure.Kind == types.UnknownKind {
		a.closure.Kind = a.kind
	}
}

// record notes that the closure uses a place, and shortens its path to one that can be captured.
func (a *analysis) record(p path, mode thir.Mode) {
	if p == nil {
		return
	}
	if mode == thir.ByValue && a.IsCopy(p.last().Type) {
		mode = thir.ByRef
	}
	if mode != thir.ByValue {
		p = p.until(func(t *types.Type) bool { return t.Kind == types.Adt && a.IsPacked(t.Def) })
		// Writing through a raw pointer only reads the pointer.
		if pointer := p.until(func(t *types.Type) bool { return t.Kind == types.Ptr }); len(pointer) < len(p) {
			mode = thir.ByRef
		}
	}
	a.kind = max(a.kind, strength[mode])
	p = p.until(isIndivisible).withoutSharedFields()
	if a.closure.Move || mode == thir.ByValue {
		p, mode = p.until(isPointer), thir.ByValue
		if len(p) > 1 && !a.IsCopy(p.last().Type) {
			p = p.until(func(t *types.Type) bool { return t.Kind == types.Adt && a.HasDestructor(t.Def) })
		}
	}
	a.merge(use{p, mode})
}

// merge adds a use. Overlapping ones become a single use of the larger place, in the stronger mode.
func (a *analysis) merge(added use) {
	if !slices.Contains(a.order, added.path.variable()) {
		a.order = append(a.order, added.path.variable())
	}
	a.uses = slices.DeleteFunc(a.uses, func(old use) bool {
		if !old.path.overlaps(added.path) {
			return false
		}
		added.path = added.path[:min(len(added.path), len(old.path))]
		if strength[old.mode] > strength[added.mode] {
			added.mode = old.mode
		}
		return true
	})
	a.uses = append(a.uses, added)
}
