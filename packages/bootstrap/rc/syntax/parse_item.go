// The grammar of items.

package syntax

import (
	"slices"
	"strconv"
)

// Items parses items up to the end.
func (p *Parser) Items() (items []*Item) {
	for !p.AtEnd() {
		start := p.Cursor
		appendEnabled(p, &items, func(attrs Attrs) *Item { return p.item(start, attrs) })
	}
	return slices.DeleteFunc(items, func(item *Item) bool { return p.disables(item.Attrs) })
}

// members parses the body of a module, trait, impl or extern block.
func (p *Parser) members(parent *Item) (items []*Item) {
	p.inside(Braces, func() {
		parent.Attrs = append(parent.Attrs, p.InnerAttrs()...)
		items = p.Items()
	})
	return items
}

// item parses an item after its attributes.
func (p *Parser) item(withAttrs Cursor, attrs Attrs) *Item {
	item := &Item{Span: p.Token.Span, Attrs: attrs}
	if p.Token.IsFragment("item") {
		attrTokens := p.TokensSince(withAttrs)
		p.inside(Fragment, func() {
			start := p.Cursor
			item.Attrs = append(attrs, p.attrs(false)...)
			if p.disables(item.Attrs) {
				p.Rest()
				return
			}
			item = p.item(start, item.Attrs)
			if len(attrTokens) > 0 {
				item.Tokens = append(attrTokens, item.Tokens...)
			}
		})
		return item
	}
	item.Visibility = p.visibility()
	item.Kind = p.itemKind(item)
	item.Span, item.Tokens = p.since(item.Span), p.TokensSince(withAttrs)
	return item
}

func (p *Parser) visibility() (visibility Visibility) {
	if p.Token.IsFragment("vis") {
		p.inside(Fragment, func() { visibility = p.visibility() })
		return visibility
	}
	visibility.Public = p.Eat("pub")
	if !visibility.Public || p.Token.Kind != Parens {
		return visibility
	}
	// In a tuple struct, the parentheses may be the field's type.
	content := NewCursor(p.Token.Group.Tokens)
	if first := content.Next(); first.Is("in") || content.AtEnd() && first.isAny("crate", "self", "super") {
		p.inside(Parens, func() {
			p.Eat("in")
			visibility.In = p.Path()
		})
	}
	return visibility
}

// qualifiers parses the words before an item's keyword. All but `default` and `auto` are a function's.
func (p *Parser) qualifiers(item *Item) (fn FnItem, auto bool) {
	for next := p.Peek(1); next.Kind == IdentToken; next = p.Peek(1) {
		switch {
		case p.is("const") && (next.isAny("fn", "unsafe", "extern", "impl", "trait") || p.Peek(2).IsIdent()):
			fn.Const = true
		case p.is("unsafe"):
			fn.Unsafe = true
		case p.is("async"):
			fn.Async = true
		case p.is("safe"):
			fn.Safe = true
		case p.is("default"):
			item.Default = true
		case p.is("auto"):
			auto = true
		case !p.is("final"):
			return fn, auto
		}
		p.Next()
	}
	return fn, auto
}

func (p *Parser) itemKind(item *Item) ItemKind {
	qualifiers, auto := p.qualifiers(item)
	switch {
	case p.is("fn"), p.is("extern") && !p.Peek(1).Is("crate"):
		qualifiers.ABI = p.abi()
		if p.Token.Kind == Braces {
			return &ForeignItem{qualifiers.ABI, p.members(item)}
		}
		return p.fnItem(item, qualifiers)
	case p.Eat("impl"):
		return p.implItem(item, qualifiers.Unsafe)
	case p.Eat("trait"):
		return p.traitItem(item, &TraitItem{Auto: auto, Unsafe: qualifiers.Unsafe})
	case p.is("struct"), p.is("union") && p.Peek(1).isName():
		return p.structItem(item)
	case p.Eat("enum"):
		p.nameAndParams(item)
		p.whereClauses(&item.Generics)
		return &EnumItem{enabledList(p, Braces, p.variant)}
	case p.Eat("mod"):
		item.Name = p.ident()
		if p.Eat(";") {
			return &ModItem{}
		}
		return &ModItem{true, p.members(item)}
	case p.is("macro"), p.atMacroRules():
		return p.macroItem(item)
	case p.Token.beginsPath():
		start := p.Token.Span
		call := p.macroCall(start, p.Path(), ItemsRole)
		if call.Args.Kind != Braces {
			p.Eat(";")
		}
		return call
	}
	kind := p.declaration(item)
	p.whereClauses(&item.Generics)
	p.Expect(";")
	return kind
}

// declaration parses an item that always ends with a semicolon, up to that.
func (p *Parser) declaration(item *Item) ItemKind {
	switch {
	case p.Eat("use"):
		return p.useTree()
	case p.Eat("const"):
		p.nameAndParams(item)
		return &ConstItem{p.typeAfter(":"), p.exprAfter("=")}
	case p.Eat("static"):
		mutable := p.Eat("mut")
		item.Name = p.ident()
		return &StaticItem{mutable, p.typeAfter(":"), p.exprAfter("=")}
	case p.Eat("type"):
		p.nameAndParams(item)
		bounds := p.colonBounds()
		p.whereClauses(&item.Generics)
		return &TypeItem{bounds, p.typeAfter("=")}
	case p.Eat("extern"):
		p.Expect("crate")
		crate := p.ident()
		item.Name = crate
		if p.Eat("as") {
			item.Name = p.ident()
		}
		return &ExternCrateItem{crate}
	}
	p.Expected("an item")
	return nil
}

func (p *Parser) nameAndParams(item *Item) {
	item.Name, item.Generics.Params = p.ident(), p.genericParams()
}

func (p *Parser) useTree() *UseItem {
	tree := &UseItem{Span: p.Token.Span}
	if p.Token.IsIdent() || p.Token.Kind == Fragment || p.is("::") && p.Peek(1).IsIdent() {
		tree.Prefix = p.Path()
		if !p.Eat("::") {
			if p.Eat("as") {
				name := p.ident()
				tree.Rename = &name
			}
			return tree
		}
	} else {
		tree.Prefix = &Path{Span: tree.Span, Global: p.Eat("::")}
	}
	tree.Glob = p.Eat("*")
	if !tree.Glob {
		tree.List = true
		p.list(Braces, func() { tree.Nested = append(tree.Nested, p.useTree()) })
	}
	return tree
}

func (p *Parser) macroItem(item *Item) *MacroItem {
	macro := &MacroItem{MacroRules: p.Next().Is("macro_rules") && p.Eat("!")}
	item.Name = p.ident()
	if !p.Token.IsDelimited() {
		p.Expected("the rules of a macro")
	}
	body := p.Next()
	macro.Rules = body.Group.Tokens
	switch {
	case body.Kind == Braces:
	case macro.MacroRules:
		p.Eat(";")
	default:
		macro.Rules = []Token{*body, {Span: body.Span, Kind: PunctToken, Text: "=>"}, *p.Next()}
	}
	return macro
}

func (p *Parser) implItem(item *Item, unsafe bool) *ImplItem {
	if p.atGenericParams() {
		item.Generics.Params = p.genericParams()
	}
	p.Eat("const")
	impl := &ImplItem{Unsafe: unsafe, Negative: p.Peek(1).beginsType() && p.Eat("!"), Self: p.Type()}
	if p.Eat("for") {
		if trait, ok := impl.Self.(*PathType); ok {
			impl.Trait = trait.Path
		} else if !p.skim {
			Fail(impl.Self, "expected a trait")
		}
		impl.Self = p.Type()
	}
	p.whereClauses(&item.Generics)
	impl.Items = p.members(item)
	return impl
}

func (p *Parser) traitItem(item *Item, trait *TraitItem) *TraitItem {
	p.nameAndParams(item)
	trait.Alias = p.Eat("=")
	if trait.Alias || p.Eat(":") {
		trait.Bounds = p.bounds(true)
	}
	p.whereClauses(&item.Generics)
	if trait.Alias {
		p.Expect(";")
	} else {
		trait.Items = p.members(item)
	}
	return trait
}

func (p *Parser) structItem(item *Item) *StructItem {
	kind := &StructItem{Union: p.Next().Is("union")}
	p.nameAndParams(item)
	p.whereClauses(&item.Generics)
	kind.Shape, kind.Fields = p.fields()
	if kind.Shape != NamedShape {
		p.whereClauses(&item.Generics)
		p.Expect(";")
	}
	return kind
}

func (p *Parser) variant(attrs Attrs) *Variant {
	p.visibility()
	variant := &Variant{Attrs: attrs, Name: p.ident()}
	variant.Shape, variant.Fields = p.fields()
	if p.Eat("=") {
		variant.Discriminant = newAnonConst(p.Expr())
	}
	variant.Span = p.since(variant.Name.Span)
	return variant
}

func (p *Parser) fields() (Shape, []*Field) {
	kind := p.Token.Kind
	if kind != Braces && kind != Parens {
		return UnitShape, nil
	}
	fields := enabledList(p, kind, func(attrs Attrs) *Field {
		start := p.Token.Span
		field := &Field{Attrs: attrs, Visibility: p.visibility()}
		if kind == Braces {
			p.Eat("unsafe")
			field.Name = p.ident()
			p.Expect(":")
		}
		field.Type = p.Type()
		if p.Eat("=") {
			field.Default = newAnonConst(p.Expr())
		}
		field.Span = p.since(start)
		return field
	})
	if kind == Braces {
		return NamedShape, fields
	}
	for i, field := range fields {
		field.Name = Ident{field.Span, strconv.Itoa(i)}
	}
	return TupleShape, fields
}
