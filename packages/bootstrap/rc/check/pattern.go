// This file checks patterns, and spells out default binding modes.

package check

import (
	"slices"

	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// subject is the place that a pattern matches.
type subject struct {
	t      *types.Type
	mode   thir.Mode  // The default binding mode.
	peeled types.Args // The pointers that were looked through to get here, outermost first.
}

func (b *body) pattern(p syntax.Pat, t *types.Type, mode thir.Mode) *thir.Pat {
	s := subject{t: t, mode: mode}
	kind := b.patternKind(p, &s)
	typed := &thir.Pat{Span: p.Where(), Type: s.t, Kind: kind}
	for _, pointer := range slices.Backward(s.peeled) {
		typed = &thir.Pat{Span: p.Where(), Type: pointer, Kind: &thir.DerefPat{Sub: typed}}
	}
	return typed
}

func (b *body) patterns(list []syntax.Pat, t *types.Type, mode thir.Mode) []*thir.Pat {
	typed := make([]*thir.Pat, len(list))
	for i, p := range list {
		typed[i] = b.pattern(p, t, mode)
	}
	return typed
}

func (b *body) patternKind(p syntax.Pat, s *subject) thir.PatKind {
	switch p := p.(type) {
	case *syntax.WildPat, *syntax.RestPat:
		return &thir.WildPat{}
	case *syntax.IdentPat:
		res := b.names.Binding(b.owner, p)
		if res.Local == nil {
			return b.pathPattern(p, b.instantiate(p, res), s)
		}
		return b.binding(p, res.Local, s)
	case *resolvedBinding:
		return b.binding(&syntax.IdentPat{Span: p.Span}, p.local, s)
	case *resolvedVariant:
		return b.tupleStructPattern(p, b.instantiate(p, defs.Res{Def: p.def}), p.elems, s)
	case *syntax.PathPat:
		return b.pathPattern(p, b.valuePath(p.Path), s)
	case *syntax.TupleStructPat:
		return b.tupleStructPattern(p, b.valuePath(p.Path), p.Elems, s)
	case *syntax.StructPat:
		return b.structPattern(p, s)
	case *syntax.TuplePat:
		return b.tuplePattern(p, s)
	case *syntax.SlicePat:
		return b.slicePattern(p, s)
	case *syntax.LitPat:
		return b.literalPattern(p, s)
	case *syntax.RangePat:
		b.peel(s, isRefOrBox)
		return &thir.RangePat{Lo: b.rangeEnd(p.Lo, s), Hi: b.rangeEnd(p.Hi, s), Inclusive: p.Inclusive}
	case *syntax.RefPat:
		elem := b.infer.NewVar()
		b.unify(p, s.t, types.NewRef(elem, p.Mutable))
		return &thir.DerefPat{Sub: b.pattern(p.Sub, elem, thir.ByValue)}
	case *syntax.BoxPat:
		box := b.instantiate(p, defs.Res{Def: b.items.Lang("owned_box")})
		b.expectAdt(p, box, s)
		return &thir.DerefPat{Sub: b.pattern(p.Sub, box.args[0], s.mode)}
	case *syntax.OrPat:
		return &thir.OrPat{Alternatives: b.patterns(p.Alternatives, s.t, s.mode)}
	}
	syntax.Fail(p, "this kind of pattern is not supported")
	return nil
}

// peel looks through pointers. Behind `&` the default is to bind by `ref`; behind nothing but `&mut`, by `ref mut`.
func (b *body) peel(s *subject, through func(*types.Type) bool) {
	for s.t = b.resolve(s.t); through(s.t); s.t = s.t.Elem() {
		s.peeled = append(s.peeled, s.t)
		if s.t.Mutable && s.mode != thir.ByRef {
			s.mode = thir.ByMutRef
		} else if s.t.Kind == types.Ref {
			s.mode = thir.ByRef
		}
	}
}

// isRefOrBox says what most patterns look through. Box is the only type for which deref patterns are supported.
func isRefOrBox(t *types.Type) bool { return t.Kind == types.Ref || t.IsBox() }

func (b *body) binding(p *syntax.IdentPat, local *defs.Local, s *subject) thir.PatKind {
	typed, t := &thir.BindingPat{Mode: s.mode, Variable: b.variables[local]}, s.t
	if p.ByRef || p.Mutable {
		typed.Mode = writtenMode(p)
	}
	if typed.Mode != thir.ByValue {
		t = types.NewRef(t, typed.Mode == thir.ByMutRef)
	}
	if typed.Variable == nil {
		typed.Variable = &thir.Variable{Name: local.Name, Type: t, Owner: b.owner}
		b.variables[local] = typed.Variable
	}
	b.unify(p, typed.Variable.Type, t)
	if b.infer.Shallow(t).Kind == types.Var {
		// Only a type that is known to be sized can be coerced to dyn before it is inferred.
		b.infer.Require(p, types.Implements(b.items.Lang("sized"), t))
	}
	if p.Sub != nil && !isRest(p) {
		typed.Sub = b.pattern(p.Sub, s.t, s.mode)
	}
	return typed
}

// pathPattern checks a unit struct, unit variant or constant. A constant does not look through references.
func (b *body) pathPattern(at syntax.Node, m meaning, s *subject) thir.PatKind {
	if m.isConstructor() {
		return b.tupleStructPattern(at, m, nil, s)
	}
	value := b.value(at, m)
	b.unify(at, s.t, value.Type)
	return &thir.ConstPat{Value: value}
}

func (b *body) expectAdt(at syntax.Node, variant meaning, s *subject) {
	adt := variant.adt()
	b.peel(s, func(t *types.Type) bool { return isRefOrBox(t) && t.Def != adt.Def })
	b.unify(at, s.t, adt)
	s.t = b.infer.Resolve(adt)
}

func (b *body) tupleStructPattern(at syntax.Node, variant meaning, elems []syntax.Pat, s *subject) thir.PatKind {
	if !variant.isConstructor() {
		syntax.Fail(at, "expected a tuple struct or tuple variant")
	}
	b.expectAdt(at, variant, s)
	fields := make(types.Args, len(variant.def.Children))
	for i, field := range variant.def.Children {
		fields[i] = b.typeOf(at, field, s.t.Args)
	}
	return &thir.FieldsPat{Variant: items.VariantIndex(variant.def), Fields: b.positional(at, elems, fields, s.mode)}
}

func (b *body) structPattern(p *syntax.StructPat, s *subject) thir.PatKind {
	variant := b.structPath(p.Path)
	b.expectAdt(p, variant, s)
	typed := &thir.FieldsPat{Variant: items.VariantIndex(variant.def)}
	for _, written := range p.Fields {
		field := mustFindChild(variant.def, written.Name)
		sub := b.pattern(written.Pat, b.typeOf(p, field, s.t.Args), s.mode)
		typed.Fields = append(typed.Fields, thir.PatField{Index: field.Index, Pat: sub})
	}
	return typed
}

func (b *body) tuplePattern(p *syntax.TuplePat, s *subject) thir.PatKind {
	if b.peel(s, isRefOrBox); s.t.Kind != types.Tuple {
		if slices.ContainsFunc(p.Elems, isRest) {
			b.known(p, s.t)
		}
		tuple := types.NewTuple(b.newVars(len(p.Elems))...)
		b.unify(p, s.t, tuple)
		s.t = tuple
	}
	return &thir.FieldsPat{Fields: b.positional(p, p.Elems, s.t.Args, s.mode)}
}

// positional pairs patterns with fields. Those after `..` count from the end.
func (b *body) positional(at syntax.Node, elems []syntax.Pat, fields types.Args, mode thir.Mode) []thir.PatField {
	rest, skipped := slices.IndexFunc(elems, isRest), len(fields)-len(elems)
	if rest < 0 && skipped != 0 || skipped < -1 {
		syntax.Fail(at, "expected %d fields, found %d", len(fields), len(elems))
	}
	var typed []thir.PatField
	for i, elem := range elems {
		if i == rest {
			continue
		}
		if i > rest {
			i += skipped
		}
		typed = append(typed, thir.PatField{Index: i, Pat: b.pattern(elem, fields[i], mode)})
	}
	return typed
}

func (b *body) slicePattern(p *syntax.SlicePat, s *subject) thir.PatKind {
	b.peel(s, isRefOrBox)
	rest := slices.IndexFunc(p.Elems, isRest)
	if rest < 0 && s.t.Kind != types.Slice {
		b.unify(p, s.t, arrayOf(b.infer.NewVar(), len(p.Elems)))
	}
	t := b.known(p, s.t)
	switch {
	case !isSequence(t) || t.Kind == types.Array && t.Len().Kind != types.Value:
		syntax.Fail(p, "expected a slice or an array of known length, found `%s`", t)
	case rest < 0:
		return &thir.SlicePat{Prefix: b.patterns(p.Elems, t.Elem(), s.mode)}
	case t.Kind == types.Array:
		t = arrayOf(t.Elem(), int(t.Len().Bits.Lo)-len(p.Elems)+1)
	}
	return &thir.SlicePat{
		Prefix: b.patterns(p.Elems[:rest], t.Elem(), s.mode),
		Rest:   b.pattern(p.Elems[rest], t, s.mode),
		Suffix: b.patterns(p.Elems[rest+1:], t.Elem(), s.mode),
	}
}

// literalPattern leaves one reference for a string to match. A byte string also matches a slice.
func (b *body) literalPattern(p *syntax.LitPat, s *subject) thir.PatKind {
	value := b.expr(p.Value, anything)
	isString := value.Type.Kind == types.Ref
	b.peel(s, func(t *types.Type) bool { return isRefOrBox(t) && (!isString || isRefOrBox(t.Elem())) })
	if isString && isSequence(value.Type.Elem()) && behindSharedRef(s.t).Kind == types.Slice {
		value.Type = types.NewRef(types.NewSlice(types.U8), false)
	}
	b.unify(p, s.t, value.Type)
	return &thir.ConstPat{Value: value}
}

func (b *body) rangeEnd(e syntax.Expr, s *subject) *thir.Expr {
	if e == nil {
		return nil
	}
	return b.exactly(e, s.t)
}

// isRest reports whether a pattern is `..` or `name @ ..`.
func isRest(p syntax.Pat) bool {
	if ident, ok := p.(*syntax.IdentPat); ok {
		p = ident.Sub
	}
	_, ok := p.(*syntax.RestPat)
	return ok
}

func isWild(p syntax.Pat) bool {
	_, ok := p.(*syntax.WildPat)
	return ok
}

func writtenMode(p *syntax.IdentPat) thir.Mode {
	switch {
	case !p.ByRef:
		return thir.ByValue
	case p.Mutable:
		return thir.ByMutRef
	}
	return thir.ByRef
}

// explicitMode returns the strongest of `ref` and `ref mut` that is written anywhere in the patterns.
func explicitMode(patterns ...syntax.Pat) (mode thir.Mode) {
	for _, p := range patterns {
		switch p := p.(type) {
		case *syntax.IdentPat:
			mode = max(mode, writtenMode(p), explicitMode(p.Sub))
		case *syntax.RefPat:
			mode = max(mode, explicitMode(p.Sub))
		case *syntax.BoxPat:
			mode = max(mode, explicitMode(p.Sub))
		case *syntax.TuplePat:
			mode = max(mode, explicitMode(p.Elems...))
		case *syntax.TupleStructPat:
			mode = max(mode, explicitMode(p.Elems...))
		case *syntax.SlicePat:
			mode = max(mode, explicitMode(p.Elems...))
		case *syntax.OrPat:
			mode = max(mode, explicitMode(p.Alternatives...))
		case *syntax.StructPat:
			for _, field := range p.Fields {
				mode = max(mode, explicitMode(field.Pat))
			}
		}
	}
	return mode
}
