// This file checks fields, indexing, dereferences and borrows.

package check

import (
	"cmp"
	"strconv"

	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// overloadedPlace is `*base` or `base[index]` through a trait.
type overloadedPlace struct {
	base, index *thir.Expr
	brackets    syntax.Span
	mutable     bool
}

// method returns the name of both the trait's lang item and its method, and the trait's arguments.
func (p overloadedPlace) method() (string, types.Args) {
	name, args := "deref", types.Args{p.base.Type}
	if p.index != nil {
		name, args = "index", args.With(p.index.Type)
	}
	if p.mutable {
		name += "_mut"
	}
	return name, args
}

// overload makes e into `*deref(&base)` or `*index(&base, index)`.
func (b *body) overload(e *thir.Expr, p overloadedPlace) *thir.Expr {
	at, operands := e.Span, []*thir.Expr{borrowed(p.base, p.mutable)}
	if p.index != nil {
		// As in rustc, a panic in `index` reports the position of the brackets.
		at, operands = p.brackets, append(operands, p.index)
	}
	name, args := p.method()
	callee := fnItem(e, items.Member(b.items.Lang(name), name), args)
	call := node(at, types.NewRef(e.Type, p.mutable), &thir.Call{Callee: callee, Args: operands, Operator: true})
	call.Implicit = e.Implicit
	b.overloaded[call] = p
	e.Kind = &thir.Deref{Operand: call}
	return e
}

// makeMutable switches a place to DerefMut and IndexMut wherever they may be implemented. Every place starts with the
// shared traits, since only its use shows that it needs more.
func (b *body) makeMutable(e *thir.Expr) {
	switch kind := e.Kind.(type) {
	case *thir.Field:
		b.makeMutable(kind.Base)
	case *thir.Index:
		b.makeMutable(kind.Base)
	case *thir.Deref:
		place, isOverloaded := b.overloaded[kind.Operand]
		b.makeMutable(cmp.Or(place.base, kind.Operand))
		if !isOverloaded || place.mutable {
			return
		}
		place.mutable = true
		if name, args := place.method(); b.mayImplement(name, args...) {
			b.infer.Require(e, types.Implements(b.items.Lang(name), args...))
			b.overload(e, place)
		}
	}
}

// isPlace reports whether an expression names a place, by its syntax alone.
func (b *body) isPlace(e syntax.Expr) bool {
	switch e := unparen(e).(type) {
	case *syntax.PathExpr:
		res := b.names.Path(b.owner, e.Path)
		return res.Local != nil || res.Def != nil && res.Def.Kind == defs.Static
	case *syntax.UnaryExpr:
		return e.Op == syntax.Deref
	case *syntax.FieldExpr, *syntax.IndexExpr:
		return true
	}
	return false
}

func (b *body) field(e *syntax.FieldExpr) *thir.Expr {
	base := b.expr(e.Base, anything)
	for t, derefs := range b.autoderef(e, base.Type) {
		if index, fieldType := b.lookupField(b.known(e, t), e.Name); fieldType != nil {
			b.adjust(base, derefs...)
			return node(e, fieldType, &thir.Field{Base: base, Index: index})
		}
	}
	syntax.Fail(e.Name, "`%s` has no field `%s`", base.Type, e.Name.Name)
	return nil
}

// lookupField returns a field's index and type. A private field is not found, so that autoderef goes past it.
func (b *body) lookupField(t *types.Type, name syntax.Ident) (int, *types.Type) {
	switch {
	case t.Kind == types.Tuple:
		if index, err := strconv.Atoi(name.Name); err == nil && index < len(t.Args) {
			return index, t.Args[index]
		}
	case t.IsStruct() || t.IsUnion():
		if field := findChild(t.Def, name); field != nil && b.names.Accessible(b.owner, name, field) {
			return field.Index, b.typeOf(name, field, t.Args)
		}
	}
	return 0, nil
}

// index takes the first autoderef step that can be indexed by anything; the type of the index plays no part.
func (b *body) index(e *syntax.IndexExpr) *thir.Expr {
	base, index := b.expr(e.Base, anything), b.expr(e.Index, anything)
	for t, derefs := range b.autoderef(e, b.known(e, base.Type)) {
		if t = b.known(e, t); isSequence(t) && index.Type.IsInteger() && b.infer.Unify(index.Type, types.Usize) {
			b.adjust(base, derefs...)
			return node(e, t.Elem(), &thir.Index{Base: base, Index: index})
		}
		if key := b.infer.NewVar(); b.mayImplement("index", t, key) {
			_, signature := b.traitMethod(e, "index", "index", t, key)
			b.adjust(base, derefs...)
			b.coerce(index, b.resolve(key))
			b.infer.Solve()
			place := overloadedPlace{base: base, index: index, brackets: e.Brackets}
			return b.overload(node(e, signature.Result().Elem(), nil), place)
		}
	}
	syntax.Fail(e, "`%s` cannot be indexed", base.Type)
	return nil
}

func (b *body) deref(e *syntax.UnaryExpr) *thir.Expr {
	operand := b.expr(e.Operand, anything)
	t := b.known(e, operand.Type)
	if t.IsPointer() || t.IsBox() {
		return node(e, t.Elem(), &thir.Deref{Operand: operand})
	}
	_, signature := b.traitMethod(e, "deref", "deref", t)
	return b.overload(node(e, signature.Result().Elem(), nil), overloadedPlace{base: operand})
}

func (b *body) borrow(e *syntax.BorrowExpr, want expectation) *thir.Expr {
	inner := anything
	if pointer := b.resolve(cmp.Or(want.exact(), types.Unit)); pointer.IsPointer() {
		inner = b.forValue(pointer.Elem())
	}
	operand := b.unread(e.Operand, inner, e.Mutable)
	t := types.NewRef(operand.Type, e.Mutable)
	if e.Raw {
		t = types.NewPtr(operand.Type, e.Mutable)
	}
	return node(e, t, &thir.Borrow{Raw: e.Raw, Mutable: e.Mutable, Operand: operand})
}

// offsetOf adds up one call of the intrinsic `offset_of(variant, field)` for each field of the path.
func (b *body) offsetOf(e *syntax.OffsetOfExpr) (sum *thir.Expr) {
	number := func(n int) *thir.Expr {
		lit := &syntax.LitExpr{Span: e.Span, Kind: syntax.IntLit, Bits: syntax.Uint128{Lo: uint64(n)}}
		return node(e, types.U32, &thir.Literal{Lit: lit})
	}
	t := b.written(e.Type)
	for path := e.Fields; len(path) > 0; path = path[1:] {
		container, variant, index := b.known(e, t), 0, 0
		if container.IsEnum() && len(path) > 1 {
			field := mustFindChild(mustFindChild(container.Def, path[0]), path[1])
			variant, index, t, path = field.Parent.Index, field.Index, b.typeOf(e, field, container.Args), path[1:]
		} else if index, t = b.lookupField(container, path[0]); t == nil {
			syntax.Fail(path[0], "`%s` has no field `%s`", container, path[0].Name)
		}
		callee := fnItem(e, b.items.Lang("offset_of"), types.Args{container})
		offset := node(e, types.Usize, &thir.Call{Callee: callee, Args: []*thir.Expr{number(variant), number(index)}})
		if sum != nil {
			offset = node(e, types.Usize, &thir.Binary{Op: syntax.Add, Left: sum, Right: offset})
		}
		sum = offset
	}
	return sum
}
