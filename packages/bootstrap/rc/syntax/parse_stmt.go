// The grammar of blocks and statements.

package syntax

import "slices"

func (t *Token) beginsBlock() bool { return t.Kind == Braces || t.IsFragment("block") }

func (p *Parser) block() *Block {
	block, inner := p.blockWithAttrs()
	p.ignore(inner)
	return block
}

func (p *Parser) blockWithAttrs() (block *Block, inner Attrs) {
	block = &Block{Span: p.Token.Span}
	if p.Token.Kind == Fragment {
		p.inside(Fragment, func() { block, inner = p.blockWithAttrs() })
		return block, inner
	}
	p.inside(Braces, func() {
		inner = p.InnerAttrs()
		block.SetStmts(p.stmts(true))
	})
	return block, inner
}

// SetStmts fills a block. A final expression without a semicolon becomes its tail.
func (b *Block) SetStmts(stmts []Stmt) {
	b.Stmts = stmts
	if len(stmts) == 0 || b.Tail != nil {
		return
	}
	if last, ok := stmts[len(stmts)-1].(*ExprStmt); ok && !last.Semicolon && StmtMacro(last) == nil {
		b.Stmts, b.Tail = stmts[:len(stmts)-1], last.Expr
	}
}

// StmtMacro returns the call if a statement or item is a macro call that stands for any number of them, or else nil.
func StmtMacro(stmt Stmt) *MacroCall {
	switch stmt := stmt.(type) {
	case *ExprStmt:
		if call, ok := stmt.Expr.(*MacroCall); ok && call.Role == StmtsRole {
			return call
		}
	case *Item:
		call, _ := stmt.Kind.(*MacroCall)
		return call
	}
	return nil
}

// Stmts parses the output of a macro as statements.
func (p *Parser) Stmts() []Stmt { return p.stmts(false) }

func (p *Parser) stmts(inBlock bool) (stmts []Stmt) {
	for !p.AtEnd() {
		if start := p.Cursor; !p.Eat(";") {
			appendEnabled(p, &stmts, func(attrs Attrs) Stmt {
				return p.endStmt(start.Token, p.stmtWithoutSemicolon(start, attrs), inBlock)
			})
		}
	}
	return slices.DeleteFunc(stmts, func(stmt Stmt) bool {
		item, isItem := stmt.(*Item)
		return stmt == nil || isItem && p.disables(item.Attrs)
	})
}

// endStmt reads any semicolon after a statement.
func (p *Parser) endStmt(first *Token, stmt Stmt, inBlock bool) Stmt {
	semicolon, complete := p.Eat(";"), first.Kind == Fragment || p.skim || p.AtEnd()
	switch stmt := stmt.(type) {
	case *ExprStmt:
		stmt.Semicolon = semicolon
		call, _ := stmt.Expr.(*MacroCall)
		if call != nil && semicolon {
			call.Role = StmtsRole
		} else if call != nil && inBlock && p.AtEnd() && call.Args.Kind != Braces && !first.IsFragment("stmt") {
			// At the end of a block, `m!()` is an expression and `m! {}` is statements.
			call.Role = ExprRole
		}
		complete = complete || call != nil || isBlockLike(stmt.Expr)
	case *Item:
		complete = true
	}
	if !semicolon && !complete {
		p.Expected("`;`")
	}
	return stmt
}

// stmtWithoutSemicolon parses a statement after its attributes. It returns nil for an empty or disabled one.
func (p *Parser) stmtWithoutSemicolon(withAttrs Cursor, attrs Attrs) (stmt Stmt) {
	switch start := p.Token.Span; {
	case p.Token.IsFragment("stmt"):
		p.ignore(attrs)
		p.inside(Fragment, func() {
			if stmts := p.Stmts(); len(stmts) > 0 {
				stmt = stmts[0]
			}
		})
		return stmt
	case p.Eat(";"):
		return nil
	case p.is("let"), p.is("super") && p.Peek(1).Is("let"):
		let := &LetStmt{Attrs: attrs, Super: p.Eat("super")}
		p.Next()
		let.Pat, let.Type, let.Init = p.Pat(), p.typeAfter(":"), p.exprAfter("=")
		if p.Eat("else") {
			let.Else = p.block()
		}
		let.Span = p.since(start)
		return let
	case p.atItem():
		return p.item(withAttrs, attrs)
	case p.atStmtMacro():
		return &ExprStmt{Expr: p.macroCall(start, p.Path(), StmtsRole), Span: p.since(start)}
	default:
		return &ExprStmt{Expr: p.exprAbove(noPrecedence, asStmt), Span: p.since(start)}
	}
}

// atStmtMacro reports whether a macro call is next that is not part of a longer expression.
func (p *Parser) atStmtMacro() bool {
	ahead := p.Cursor
	ahead.Eat("::")
	for ahead.Token.IsIdent() && ahead.Peek(1).Is("::") {
		ahead.Next()
		ahead.Next()
	}
	name, args, after := ahead.Token, ahead.Peek(2), ahead.Peek(3)
	return ahead.Peek(1).Is("!") && args.IsDelimited() && (name.isName() || name.IsFragment("path")) &&
		(after.Kind == EOF || after.Is(";") || args.Kind == Braces && !after.isAny(".", "?"))
}

// atItem tells an item from an expression.
func (p *Parser) atItem() bool {
	if p.Token.Kind != IdentToken {
		return p.Token.isAnyFragment("item", "vis")
	}
	switch next := p.Peek(1); p.Token.Text {
	case "pub", "fn", "use", "mod", "struct", "enum", "trait", "impl", "type", "extern", "macro":
		return true
	case "const", "static", "unsafe":
		return next.IsIdent() && !next.Is("move")
	case "async", "auto":
		return next.isAny("fn", "unsafe", "extern", "trait")
	case "union":
		return next.isName()
	}
	return p.atMacroRules()
}

func (p *Parser) atMacroRules() bool {
	return p.is("macro_rules") && p.Peek(1).Is("!") && p.Peek(2).IsIdent()
}
