// The grammar of operators, by precedence climbing.

package syntax

import "strings"

// restrictions say where an expression ends early.
type restrictions uint8

const (
	noStruct restrictions = 1 << iota // Before a brace, as in the condition of `if`.
	asStmt                            // After a leading block, `if`, `match` or loop.
)

type precedence uint8

const (
	noPrecedence precedence = iota
	assignPrecedence
	rangePrecedence
	orPrecedence
	andPrecedence
	comparePrecedence
	bitOrPrecedence
	bitXorPrecedence
	bitAndPrecedence
	shiftPrecedence
	sumPrecedence
	productPrecedence
	castPrecedence
)

var precedences = [...]precedence{
	Add: sumPrecedence, Sub: sumPrecedence, Mul: productPrecedence, Div: productPrecedence, Rem: productPrecedence,
	BitAnd: bitAndPrecedence, BitOr: bitOrPrecedence, BitXor: bitXorPrecedence,
	Shl: shiftPrecedence, Shr: shiftPrecedence, And: andPrecedence, Or: orPrecedence,
	Eq: comparePrecedence, Ne: comparePrecedence, Lt: comparePrecedence,
	Le: comparePrecedence, Gt: comparePrecedence, Ge: comparePrecedence,
}

type infix struct {
	op    Op
	level precedence
}

var infixes = func() map[string]infix {
	table := map[string]infix{
		"=": {level: assignPrecedence}, "..": {level: rangePrecedence}, "..=": {level: rangePrecedence},
		"as": {level: castPrecedence},
	}
	for op := Add; op <= Or; op++ {
		table[op.String()] = infix{op, precedences[op]}
		if op <= Shr {
			table[op.String()+"="] = infix{op, assignPrecedence}
		}
	}
	return table
}()

// Expr parses an expression.
func (p *Parser) Expr() Expr { return p.exprAbove(noPrecedence, 0) }

// exprAfter parses an expression if this token introduces one, and otherwise returns nil.
func (p *Parser) exprAfter(text string) Expr {
	if !p.Eat(text) {
		return nil
	}
	return p.Expr()
}

// isBlockLike reports whether an expression ends a statement even without a semicolon.
func isBlockLike(expr Expr) bool {
	switch expr.(type) {
	case *Block, *IfExpr, *MatchExpr, *LoopExpr, *WhileExpr, *ForExpr, *TryBlockExpr, *ConstBlockExpr:
		return true
	}
	return false
}

// exprAbove parses an expression whose operators all bind more tightly than floor.
func (p *Parser) exprAbove(floor precedence, r restrictions) Expr {
	start := p.Token.Span
	var left Expr
	if p.Token.isRangeOperator() {
		left = p.rangeExpr(start, nil, p.Next(), r)
	} else {
		left = p.unary(r)
	}
	if r&asStmt != 0 && isBlockLike(left) {
		return left
	}
	r &^= asStmt
	for p.Token.Kind == PunctToken || p.is("as") {
		next := infixes[p.Token.Text]
		if next.level <= floor {
			break
		}
		switch operator := p.Next(); {
		case next.level == castPrecedence:
			left = &CastExpr{Operand: left, Type: p.typeWith(false), Span: p.since(start)}
		case next.level == rangePrecedence:
			left = p.rangeExpr(start, left, operator, r)
		case operator.Is("="):
			left = &AssignExpr{Left: left, Right: p.exprAbove(noPrecedence, r), Span: p.since(start)}
		case next.level == assignPrecedence:
			left = &AssignOpExpr{Op: next.op, Left: left, Right: p.exprAbove(noPrecedence, r), Span: p.since(start)}
		default:
			left = &BinaryExpr{Op: next.op, Left: left, Right: p.exprAbove(next.level, r), Span: p.since(start)}
		}
	}
	return left
}

func (p *Parser) rangeExpr(start Span, lo Expr, operator *Token, r restrictions) Expr {
	hi := p.optionalExpr(rangePrecedence, r)
	return &RangeExpr{p.since(start), lo, hi, !operator.Is("..")}
}

func (p *Parser) optionalExpr(floor precedence, r restrictions) Expr {
	if !p.Token.beginsExpr() || p.Token.Kind == Braces && r&noStruct != 0 {
		return nil
	}
	return p.exprAbove(floor, r&noStruct)
}

func (p *Parser) unary(r restrictions) Expr {
	p.ignore(p.attrs(false))
	start := p.Token.Span
	operand := func() Expr { return p.exprAbove(castPrecedence, r&noStruct) }
	switch {
	case p.Token.Kind != PunctToken:
	case p.Eat("-"):
		return &UnaryExpr{Op: Neg, Operand: operand(), Span: p.since(start)}
	case p.Eat("!"):
		return &UnaryExpr{Op: Not, Operand: operand(), Span: p.since(start)}
	case p.Eat("*"):
		return &UnaryExpr{Op: Deref, Operand: operand(), Span: p.since(start)}
	case p.eatChar('&'):
		if p.Peek(1).isAny("const", "mut") && p.Eat("raw") {
			return &BorrowExpr{Raw: true, Mutable: p.Next().Is("mut"), Operand: operand(), Span: p.since(start)}
		}
		return &BorrowExpr{Mutable: p.Eat("mut"), Operand: operand(), Span: p.since(start)}
	}
	return p.postfix(start, p.primary(r), r)
}

// signedPrimary parses what a pattern or generic argument allows of an expression.
func (p *Parser) signedPrimary() Expr {
	if start := p.Token.Span; p.Eat("-") {
		return &UnaryExpr{Op: Neg, Operand: p.primary(noStruct), Span: p.since(start)}
	}
	return p.primary(noStruct)
}

func (p *Parser) postfix(start Span, expr Expr, r restrictions) Expr {
	for {
		switch {
		case p.Eat("."):
			expr = p.member(start, expr)
		case p.Eat("?"):
			expr = &TryExpr{p.since(start), expr}
		case r&asStmt != 0 && isBlockLike(expr):
			return expr
		case p.Token.Kind == Parens:
			expr = &CallExpr{Callee: expr, Args: enabledList(p, Parens, p.element), Span: p.since(start)}
		case p.Token.Kind == Brackets:
			index := &IndexExpr{Span: start.To(p.Token.Span), Base: expr, Brackets: p.Token.Span}
			p.inside(Brackets, func() { index.Index = p.Expr() })
			expr = index
		default:
			return expr
		}
	}
}

func (p *Parser) element(Attrs) Expr { return p.Expr() }

// member parses what follows a dot.
func (p *Parser) member(start Span, base Expr) Expr {
	if !p.Token.IsIdent() {
		// The lexer reads the `0.1` of `a.0.1` as one number.
		name := p.fieldName()
		if first, second, found := strings.Cut(name.Name, "."); found {
			inner := Ident{Span{name.Lo, name.Lo + Pos(len(first)), name.Context}, first}
			base, name.Name = &FieldExpr{start.To(inner.Span), base, inner}, second
			if second == "" {
				return p.member(start, base)
			}
		}
		return &FieldExpr{p.since(start), base, name}
	}
	if p.Token.IsKeyword() {
		return &UnsupportedExpr{What: "`." + p.Next().Text + "`", Span: p.since(start)}
	}
	name := p.segment(exprPath)
	if p.Token.Kind != Parens {
		return &FieldExpr{p.since(start), base, name.Ident}
	}
	return &MethodCallExpr{Receiver: base, Method: name, Args: enabledList(p, Parens, p.element), Span: p.since(start)}
}

// fieldName parses a name or number.
func (p *Parser) fieldName() Ident {
	if tokens := Unwrap([]Token{*p.Token}); len(tokens) == 1 && tokens[0].Kind == LiteralToken {
		p.Next()
		return tokens[0].ident()
	}
	return p.ident()
}
