// The grammar of patterns.

package syntax

// Pat parses a pattern, which may have alternatives.
func (p *Parser) Pat() Pat {
	p.Eat("|")
	start := p.Token.Span
	first := p.patWithoutAlternatives()
	if !p.is("|") {
		return first
	}
	alternatives := []Pat{first}
	for p.Eat("|") {
		alternatives = append(alternatives, p.patWithoutAlternatives())
	}
	return &OrPat{p.since(start), alternatives}
}

func (p *Parser) patWithoutAlternatives() Pat {
	switch start := p.Token.Span; {
	case p.Token.IsFragment("pat"):
		return p.fragment(p.Pat)
	case p.Eat("_"):
		return &WildPat{start}
	case p.eatChar('&'):
		return &RefPat{Mutable: p.Eat("mut"), Sub: p.patWithoutAlternatives(), Span: p.since(start)}
	case p.Eat("box"), p.eatBuiltin("deref"):
		return &BoxPat{Sub: p.patWithoutAlternatives(), Span: p.since(start)}
	case p.Token.Kind == Parens:
		elems, comma := p.pats(Parens)
		if len(elems) == 1 && !comma {
			if _, isRest := elems[0].(*RestPat); !isRest {
				return elems[0]
			}
		}
		return &TuplePat{start, elems}
	case p.Token.Kind == Brackets:
		elems, _ := p.pats(Brackets)
		return &SlicePat{start, elems}
	case p.is("..") && !p.Peek(1).beginsRangeEnd():
		return &RestPat{p.Next().Span}
	case p.Token.isRangeOperator():
		return p.rangePat(start, nil)
	case p.is("ref"), p.is("mut"), (p.Token.isName() || p.is("self")) && !p.Peek(1).continuesPathPat():
		return p.identPat()
	case p.Token.beginsPath(), p.Token.IsFragment("ty"):
		return p.pathPat()
	}
	return p.literalPat()
}

func (p *Parser) pats(kind TokenKind) (elems []Pat, comma bool) {
	comma = p.list(kind, func() { elems = append(elems, p.Pat()) })
	return elems, comma
}

func (t *Token) isRangeOperator() bool { return t.Is("..") || t.Is("..=") || t.Is("...") }

func (t *Token) beginsRangeEnd() bool {
	return t.IsFragment("expr") || t.beginsLiteral() || t.beginsPath()
}

func (t *Token) continuesPathPat() bool {
	return t.Kind == Parens || t.Kind == Braces || t.Is("::") || t.Is("!") || t.isRangeOperator()
}

func (p *Parser) identPat() *IdentPat {
	start := p.Token.Span
	pat := &IdentPat{ByRef: p.Eat("ref"), Mutable: p.Eat("mut"), Name: p.ident()}
	if p.Eat("@") {
		pat.Sub = p.patWithoutAlternatives()
	}
	pat.Span = p.since(start)
	return pat
}

func (p *Parser) literalPat() Pat {
	if !p.Token.beginsRangeEnd() {
		p.Expected("a pattern")
	}
	start := p.Token.Span
	value := p.signedPrimary()
	if p.Token.isRangeOperator() {
		return p.rangePat(start, value)
	}
	if path, ok := value.(*PathExpr); ok {
		return &PathPat{path.Span, path.Path}
	}
	return &LitPat{value.Where(), value}
}

func (p *Parser) rangePat(start Span, lo Expr) Pat {
	pat := &RangePat{Lo: lo, Inclusive: !p.Next().Is("..")}
	if p.Token.beginsRangeEnd() {
		pat.Hi = p.signedPrimary()
	}
	pat.Span = p.since(start)
	return pat
}

func (p *Parser) pathPat() Pat {
	start := p.Token.Span
	switch path := p.path(exprPath); {
	case p.atMacroArgs():
		return p.macroCall(start, path, PatRole)
	case p.Token.isRangeOperator():
		return p.rangePat(start, &PathExpr{path.Span, path})
	case p.Token.Kind == Parens:
		elems, _ := p.pats(Parens)
		return &TupleStructPat{p.since(start), path, elems}
	case p.Token.Kind == Braces:
		fields := enabledList(p, Braces, p.patField)
		if last := len(fields) - 1; last >= 0 && fields[last] == nil {
			return &StructPat{p.since(start), path, fields[:last], true}
		}
		return &StructPat{p.since(start), path, fields, false}
	default:
		return &PathPat{path.Span, path}
	}
}

// patField parses a field of a struct pattern, and returns nil for the final `..`.
func (p *Parser) patField(attrs Attrs) *PatField {
	switch {
	case p.Eat(".."):
		p.Finish()
		return nil
	case p.Peek(1).Is(":"):
		name := p.fieldName()
		p.Next()
		return &PatField{attrs, name, p.Pat()}
	case p.Eat("box"):
		binding := p.identPat()
		return &PatField{attrs, binding.Name, &BoxPat{binding.Span, binding}}
	}
	binding := p.identPat()
	return &PatField{attrs, binding.Name, binding}
}
