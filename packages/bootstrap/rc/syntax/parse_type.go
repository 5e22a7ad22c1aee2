// The grammar of paths, types, bounds and generic parameters.

package syntax

// pathStyle says how a path's generic arguments are written.
type pathStyle uint8

const (
	plainPath pathStyle = iota // There are none.
	exprPath                   // `a::<T>`
	typePath                   // Also `a<T>` and `Fn(T)`.
)

// Path parses a path without generic arguments.
func (p *Parser) Path() *Path { return p.path(plainPath) }

func (p *Parser) path(style pathStyle) *Path {
	if p.Token.Kind == Fragment {
		path := &Path{Span: p.Token.Span}
		p.inside(Fragment, func() { path = p.path(typePath) })
		return path
	}
	// Most paths have one segment, and so take one allocation.
	storage := &struct {
		Path
		first [1]Segment
	}{}
	start, path := p.Token.Span, &storage.Path
	path.Segments = storage.first[:0]
	if p.eatChar('<') {
		p.qualifier(path)
	} else {
		path.Global = p.Eat("::")
	}
	for {
		path.Segments = append(path.Segments, p.segment(style))
		if !p.is("::") || !p.Peek(1).IsIdent() {
			path.Span = p.since(start)
			return path
		}
		p.Next()
	}
}

// qualifier parses `T as Trait>::`.
func (p *Parser) qualifier(path *Path) {
	path.Self = p.Type()
	if p.Eat("as") {
		trait := p.path(typePath)
		path.Global, path.Segments, path.TraitLen = trait.Global, trait.Segments, len(trait.Segments)
	}
	p.Expect(">")
	p.Expect("::")
}

func (t *Token) beginsGenericArgs() bool {
	return t.Kind == Parens || t.Is("<") || t.Is("<<") || t.Is("<-")
}

func (p *Parser) segment(style pathStyle) Segment {
	segment := Segment{Ident: p.ident()}
	if style != plainPath && p.is("::") && p.Peek(1).beginsGenericArgs() {
		p.Next()
	} else if style != typePath || !p.Token.beginsGenericArgs() {
		return segment
	}
	if p.Token.Kind == Parens {
		segment.Args = p.parenthesizedArgs()
	} else {
		segment.Args = &GenericArgs{}
		p.angleList(func() { p.genericArgOrConstraint(segment.Args) })
	}
	return segment
}

func (p *Parser) parenthesizedArgs() *GenericArgs {
	inputs := &TupleType{Span: p.Token.Span}
	p.list(Parens, func() { inputs.Elems = append(inputs.Elems, p.Type()) })
	output := &Constraint{Segment: Segment{Ident: Ident{inputs.Span, "Output"}}, Equals: &TupleType{Span: inputs.Span}}
	if p.Eat("->") {
		output.Equals = p.typeWith(false)
	}
	return &GenericArgs{[]GenericArg{inputs}, []*Constraint{output}, true}
}

func (p *Parser) genericArgOrConstraint(args *GenericArgs) {
	arg := p.genericArg()
	name, isPath := arg.(*PathType)
	switch isName := isPath && len(name.Path.Segments) == 1; {
	case isName && p.Eat("="):
		args.Constraints = append(args.Constraints, &Constraint{Segment: name.Path.Segments[0], Equals: p.genericArg()})
	case isName && p.Eat(":"):
		args.Constraints = append(args.Constraints, &Constraint{Segment: name.Path.Segments[0], Bounds: p.bounds(true)})
	default:
		args.Args = append(args.Args, arg)
	}
}

func (p *Parser) genericArg() GenericArg {
	switch token := p.Token; {
	case token.Kind == LifetimeToken && !p.Peek(1).Is("+"):
		return p.lifetime()
	case token.Kind == Braces || token.isAnyFragment("expr", "block") || token.beginsLiteral():
		return newAnonConst(p.signedPrimary())
	}
	return p.Type()
}

func newAnonConst(value Expr) *AnonConst { return &AnonConst{value.Where(), value} }

// lifetime parses an optional lifetime.
func (p *Parser) lifetime() *Lifetime {
	if p.Token.Kind != LifetimeToken {
		return nil
	}
	return &Lifetime{p.Next().ident()}
}

// Type parses a type.
func (p *Parser) Type() Type { return p.typeWith(true) }

// typeWith parses a type, which may go on with `+` and more bounds only if plus is set.
func (p *Parser) typeWith(plus bool) Type {
	switch start := p.Token.Span; {
	case p.Token.IsFragment("ty"):
		return p.fragment(p.Type)
	case p.atDyn():
		p.Next()
		return &DynType{Bounds: p.bounds(plus), Span: p.since(start)}
	case p.Token.beginsPath():
		path := p.path(typePath)
		if p.atMacroArgs() {
			return p.macroCall(start, path, TypeRole)
		}
		return p.moreBounds(&PathType{path.Span, path}, plus)
	case p.Token.Kind == Parens:
		var elems []Type
		if comma := p.list(Parens, func() { elems = append(elems, p.Type()) }); len(elems) == 1 && !comma {
			return p.moreBounds(elems[0], plus)
		}
		return &TupleType{start, elems}
	case p.Token.Kind == Brackets:
		return p.arrayOrSliceType()
	case p.eatChar('&'):
		return &RefType{Lifetime: p.lifetime(), Mutable: p.Eat("mut"), Elem: p.typeWith(false), Span: p.since(start)}
	case p.Eat("*"):
		return &PtrType{Mutable: p.Next().Is("mut"), Elem: p.typeWith(false), Span: p.since(start)}
	case p.Eat("!"):
		return &NeverType{start}
	case p.Eat("_"):
		return &InferType{start}
	case p.Eat("impl"):
		return &ImplType{Bounds: p.bounds(plus), Span: p.since(start)}
	}
	start := p.Cursor
	if binder := p.binder(); p.Token.isAny("fn", "unsafe", "extern") {
		return p.fnType(start.Token.Span, binder)
	}
	p.Cursor = start
	if !p.Token.beginsBound() {
		p.Expected("a type")
	}
	return &DynType{Bounds: p.bounds(plus), Span: p.since(start.Token.Span)}
}

// atDyn reports whether the keyword `dyn` is next. In edition 2015 it may also be a name.
func (p *Parser) atDyn() bool {
	next := p.Peek(1)
	return p.is("dyn") && (p.Token.IsKeyword() || next.beginsBound() && !next.isAny("::", "<", "<<", "const"))
}

// moreBounds parses the rest of `A + B`, a trait object without `dyn`.
func (p *Parser) moreBounds(first Type, plus bool) Type {
	trait, isPath := first.(*PathType)
	if !plus || !isPath || !p.Eat("+") {
		return first
	}
	bounds := append([]*Bound{{Span: trait.Span, Trait: trait.Path}}, p.bounds(true)...)
	return &DynType{p.since(trait.Span), bounds}
}

func (p *Parser) arrayOrSliceType() Type {
	slice := &SliceType{Span: p.Token.Span}
	var result Type = slice
	p.inside(Brackets, func() {
		slice.Elem = p.Type()
		if p.Eat(";") {
			result = &ArrayType{slice.Span, slice.Elem, newAnonConst(p.Expr())}
		}
	})
	return result
}

func (p *Parser) fnType(start Span, binder []*GenericParam) Type {
	fn := &FnType{Binder: binder, Unsafe: p.Eat("unsafe"), ABI: p.abi()}
	p.Expect("fn")
	fn.Params, fn.Variadic = p.params()
	if p.Eat("->") {
		fn.Result = p.typeWith(false)
	}
	fn.Span = p.since(start)
	return fn
}

// abi parses an optional `extern "name"`.
func (p *Parser) abi() string {
	if !p.Eat("extern") {
		return ""
	}
	if !p.Token.beginsLiteral() {
		return "C"
	}
	if name, ok := p.primary(0).(*LitExpr); ok && name.Text != "Rust" {
		return name.Text
	}
	return ""
}

func (t *Token) beginsBound() bool {
	return t.beginsPath() || t.Kind == LifetimeToken || t.Kind == Parens || t.isMaybeConst() ||
		t.isAny("?", "~", "for", "const", "use")
}

func (t *Token) isMaybeConst() bool {
	return t.Kind == Brackets && len(t.Group.Tokens) == 1 && t.Group.Tokens[0].Is("const")
}

func (p *Parser) bounds(plus bool) (bounds []*Bound) {
	for p.Token.beginsBound() {
		if p.Eat("use") {
			p.angleList(func() { p.Next() })
		} else {
			bounds = append(bounds, p.bound())
		}
		if !plus || !p.eatChar('+') {
			break
		}
	}
	return bounds
}

// colonBounds parses an optional `: bounds`.
func (p *Parser) colonBounds() []*Bound {
	if !p.Eat(":") {
		return nil
	}
	return p.bounds(true)
}

func (p *Parser) bound() *Bound {
	bound := &Bound{Span: p.Token.Span}
	switch p.Token.Kind {
	case Parens:
		p.inside(Parens, func() { bound = p.bound() })
	case LifetimeToken:
		bound.Lifetime = p.lifetime()
	default:
		bound.Binder = p.binder()
		for p.is("~") || p.is("const") || p.Token.isMaybeConst() {
			p.Next()
		}
		bound.Maybe = p.Eat("?")
		bound.Trait = p.path(typePath)
		bound.Span = p.since(bound.Span)
	}
	return bound
}

// binder parses an optional `for<'a>`.
func (p *Parser) binder() []*GenericParam {
	if !p.Eat("for") {
		return nil
	}
	return p.genericParams()
}

// atGenericParams tells `<T: Bound>` from the start of a qualified path, after `impl` or `for`.
func (c *Cursor) atGenericParams() bool {
	first := c.Peek(1)
	return c.is("<") && (first.isAny(">", "#", "const") || first.Kind == DocComment ||
		(first.Kind == LifetimeToken || first.IsIdent()) && c.Peek(2).isAny(">", ",", ":", "="))
}

func (p *Parser) genericParams() (params []*GenericParam) {
	if p.is("<") {
		p.angleList(func() { appendEnabled(p, &params, p.genericParam) })
	}
	return params
}

func (p *Parser) genericParam(attrs Attrs) *GenericParam {
	param := &GenericParam{Span: p.Token.Span, Attrs: attrs}
	switch {
	case p.Token.Kind == LifetimeToken:
		param.Kind, param.Name, param.Bounds = LifetimeParam, p.Next().ident(), p.colonBounds()
	case p.Eat("const"):
		param.Kind, param.Name, param.Type = ConstParam, p.ident(), p.typeAfter(":")
	default:
		param.Kind, param.Name, param.Bounds = TypeParam, p.ident(), p.colonBounds()
	}
	if p.Eat("=") {
		param.Default = p.genericArg()
	}
	return param
}

// typeAfter parses a type if this punctuation introduces one, and otherwise returns nil.
func (p *Parser) typeAfter(punctuation string) Type {
	if !p.Eat(punctuation) {
		return nil
	}
	return p.Type()
}

func (p *Parser) whereClauses(generics *Generics) {
	for more := p.Eat("where"); more && (p.Token.beginsType() || p.is("#")); more = p.Eat(",") {
		appendEnabled(p, &generics.Where, func(Attrs) *WhereClause {
			start := p.Token.Span
			binder, subject, bounds := p.binder(), p.genericArg(), p.colonBounds()
			return &WhereClause{p.since(start), binder, subject, bounds}
		})
	}
}
