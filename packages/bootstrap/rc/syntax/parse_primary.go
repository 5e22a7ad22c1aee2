// The grammar of expressions without an operator.

package syntax

import (
	"strings"
	"unicode"
)

func (p *Parser) primary(r restrictions) Expr {
	switch token := p.Token; {
	case token.Kind == LiteralToken:
		return DecodeLiteral(p.Next())
	case token.Kind == Parens:
		var elems []Expr
		if comma := p.list(Parens, func() { appendEnabled(p, &elems, p.element) }); len(elems) == 1 && !comma {
			return &ParenExpr{token.Span, elems[0]}
		}
		return &TupleExpr{token.Span, elems}
	case token.Kind == Brackets:
		return p.arrayExpr()
	case token.beginsBlock():
		return p.block()
	case token.Kind == LifetimeToken:
		label := p.label()
		p.Expect(":")
		return p.labelled(token.Span, label)
	case token.isAnyFragment("expr", "literal"):
		return p.fragment(p.Expr)
	case token.Is("builtin") && p.Peek(1).Is("#"):
		return p.builtinExpr()
	case token.beginsPath(), token.IsFragment("ty"):
		return p.pathExpr(r)
	case p.atClosure():
		return p.closure(r)
	}
	return p.keywordExpr(r)
}

func (p *Parser) keywordExpr(r restrictions) Expr {
	switch start := p.Token.Span; {
	case p.Eat("if"):
		expr := &IfExpr{Cond: p.condition(), Then: p.block()}
		if p.Eat("else") {
			expr.Else = p.primary(0)
		}
		expr.Span = p.since(start)
		return expr
	case p.Eat("match"):
		return &MatchExpr{Value: p.condition(), Arms: p.arms(), Span: p.since(start)}
	case p.Eat("unsafe"):
		block := p.block()
		block.Span, block.Unsafe = p.since(start), true
		return block
	case p.Eat("true"):
		return &LitExpr{Span: start, Kind: BoolLit, Bits: U128(1)}
	case p.Eat("false"):
		return &LitExpr{Span: start, Kind: BoolLit}
	case p.Eat("_"):
		return &UnderscoreExpr{start}
	case p.Eat("let"):
		pat := p.Pat()
		p.Expect("=")
		return &LetExpr{Pat: pat, Value: p.exprAbove(andPrecedence, r&noStruct), Span: p.since(start)}
	case p.Token.isAny("loop", "while", "for"):
		return p.labelled(start, nil)
	case p.Eat("const"):
		return &ConstBlockExpr{Body: p.block(), Span: p.since(start)}
	case p.Eat("try"):
		return &TryBlockExpr{Type: p.typeAfter("bikeshed"), Body: p.block(), Span: p.since(start)}
	case p.Token.isAny("async", "gen", "static"):
		keyword := p.Next().Text
		p.Eat("move")
		p.primary(r)
		return &UnsupportedExpr{p.since(start), "`" + keyword + "`"}
	}
	return p.jump(r)
}

func (p *Parser) jump(r restrictions) Expr {
	switch start := p.Token.Span; {
	case p.Eat("return"):
		return &ReturnExpr{Value: p.optionalExpr(noPrecedence, 0), Span: p.since(start)}
	case p.Eat("break"):
		if p.Token.Kind == LifetimeToken && p.Peek(1).Is(":") {
			return &BreakExpr{Value: p.Expr(), Span: p.since(start)}
		}
		return &BreakExpr{Label: p.label(), Value: p.optionalExpr(noPrecedence, r), Span: p.since(start)}
	case p.Eat("continue"):
		return &ContinueExpr{Label: p.label(), Span: p.since(start)}
	case p.Eat("do"):
		p.Expect("yeet")
		return &YeetExpr{Value: p.optionalExpr(noPrecedence, 0), Span: p.since(start)}
	case p.Token.isAny("yield", "become"):
		keyword := p.Next().Text
		p.optionalExpr(noPrecedence, 0)
		return &UnsupportedExpr{p.since(start), "`" + keyword + "`"}
	}
	p.Expected("an expression")
	return nil
}

func (p *Parser) condition() Expr { return p.exprAbove(noPrecedence, noStruct) }

func (p *Parser) label() *Ident {
	if label := p.lifetime(); label != nil {
		return &label.Ident
	}
	return nil
}

// labelled parses what may have a label: a loop or block.
func (p *Parser) labelled(start Span, label *Ident) Expr {
	switch {
	case p.Eat("loop"):
		return &LoopExpr{Label: label, Body: p.block(), Span: p.since(start)}
	case p.Eat("while"):
		return &WhileExpr{Label: label, Cond: p.condition(), Body: p.block(), Span: p.since(start)}
	case p.Eat("for"):
		pat := p.Pat()
		p.Expect("in")
		return &ForExpr{Label: label, Pat: pat, Iter: p.condition(), Body: p.block(), Span: p.since(start)}
	}
	block := p.block()
	block.Span, block.Label = p.since(start), label
	return block
}

func (p *Parser) arms() (arms []*Arm) {
	p.inside(Braces, func() {
		for p.ignore(p.InnerAttrs()); !p.AtEnd(); p.Eat(",") {
			appendEnabled(p, &arms, p.arm)
		}
	})
	return arms
}

func (p *Parser) arm(attrs Attrs) *Arm {
	start := p.Token.Span
	arm := &Arm{Attrs: attrs, Pat: p.Pat(), Guard: p.exprAfter("if")}
	p.Expect("=>")
	arm.Body, arm.Span = p.exprAbove(noPrecedence, asStmt), p.since(start)
	return arm
}

func (p *Parser) arrayExpr() Expr {
	array := &ArrayExpr{Span: p.Token.Span}
	var result Expr = array
	p.list(Brackets, func() {
		appendEnabled(p, &array.Elems, p.element)
		if len(array.Elems) == 1 && p.Eat(";") {
			result = &RepeatExpr{array.Span, array.Elems[0], newAnonConst(p.Expr())}
		}
	})
	return result
}

// pathExpr parses what begins with a path.
func (p *Parser) pathExpr(r restrictions) Expr {
	start := p.Token.Span
	path := p.path(exprPath)
	if p.atMacroArgs() {
		return p.macroCall(start, path, ExprRole)
	}
	if p.Token.Kind != Braces || r&noStruct != 0 {
		return &PathExpr{path.Span, path}
	}
	expr := &StructExpr{Span: start.To(p.Token.Span), Path: path}
	p.list(Braces, func() {
		switch {
		case !p.Eat(".."):
			appendEnabled(p, &expr.Fields, p.exprField)
		case p.AtEnd():
			expr.Rest = true
		default:
			expr.Base = p.Expr()
		}
	})
	return expr
}

func (p *Parser) exprField(attrs Attrs) *ExprField {
	field := &ExprField{attrs, p.fieldName(), p.exprAfter(":")}
	if field.Value == nil {
		field.Value = &PathExpr{field.Name.Span, NewPath(field.Name.Span, field.Name.Name)}
	}
	return field
}

func (p *Parser) atClosure() bool {
	ahead := p.Cursor
	if ahead.Eat("for") {
		return ahead.atGenericParams()
	}
	ahead.Eat("const")
	return ahead.Token.startsWith('|') || ahead.is("move")
}

func (p *Parser) closure(r restrictions) Expr {
	start := p.Token.Span
	p.binder()
	p.Eat("const")
	closure := &ClosureExpr{Move: p.Eat("move")}
	for p.eatChar('|'); !p.eatChar('|'); p.Eat(",") {
		appendEnabled(p, &closure.Params, func(attrs Attrs) *Param {
			return &Param{attrs, p.patWithoutAlternatives(), p.typeAfter(":")}
		})
	}
	closure.Result = p.typeAfter("->")
	if closure.Result != nil {
		closure.Body = p.block()
	} else {
		closure.Body = p.exprAbove(noPrecedence, r&noStruct)
	}
	closure.Span = p.since(start)
	return closure
}

// eatBuiltin passes `builtin # name`, which only the standard library's macros use.
func (p *Parser) eatBuiltin(name string) bool {
	return p.Peek(1).Is("#") && p.Peek(2).Is(name) && p.Eat("builtin") && p.Eat("#") && p.Eat(name)
}

// builtinExpr parses `builtin # offset_of(Type, a.b)`, and skips any other builtin.
func (p *Parser) builtinExpr() Expr {
	start := p.Token.Span
	if name := p.Peek(2).Text; !p.eatBuiltin("offset_of") {
		p.eatBuiltin(name)
		p.Next()
		return &UnsupportedExpr{p.since(start), "`" + name + "!`"}
	}
	expr := &OffsetOfExpr{Span: start.To(p.Token.Span)}
	p.inside(Parens, func() {
		expr.Type = p.Type()
		p.Expect(",")
		span := Unwrap([]Token{*p.Token})[0].Span
		// The fields are cut from the text, because the lexer reads `0.1` as one number.
		isSeparator := func(char rune) bool { return char == '.' || char == ',' || unicode.IsSpace(char) }
		for _, name := range strings.FieldsFunc(TokensText(p.Rest()), isSeparator) {
			expr.Fields = append(expr.Fields, Ident{span, strings.TrimPrefix(name, "r#")})
		}
	})
	return expr
}
