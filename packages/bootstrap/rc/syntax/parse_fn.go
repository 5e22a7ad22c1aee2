// The grammar of functions and their parameters.

package syntax

import "cmp"

func (p *Parser) fnItem(item *Item, fn FnItem) *FnItem {
	p.Expect("fn")
	p.nameAndParams(item)
	fn.Params, fn.Variadic = p.params()
	if len(fn.Params) > 0 {
		first, isBinding := fn.Params[0].Pat.(*IdentPat)
		fn.HasSelf = isBinding && first.Name.Name == "self"
	}
	fn.Result = p.typeAfter("->")
	if fn.Async {
		fn.Result = &ImplType{Span: item.Name.Span, Output: cmp.Or[Type](fn.Result, &TupleType{Span: item.Name.Span})}
	}
	p.whereClauses(&item.Generics)
	if !p.Eat(";") {
		body, inner := p.blockWithAttrs()
		fn.Body, item.Attrs = body, append(item.Attrs, inner...)
	}
	return &fn
}

// params parses the parameters of a function or function pointer. A final `...` is not among the results.
func (p *Parser) params() (params []*Param, variadic bool) {
	params = enabledList(p, Parens, p.param)
	if last := len(params) - 1; last >= 0 && params[last].Type == nil {
		return params[:last], true
	}
	return params, false
}

func (p *Parser) param(attrs Attrs) *Param {
	param := &Param{Attrs: attrs}
	if p.selfParam(param) {
		return param
	}
	if p.atNamedParam() {
		param.Pat = p.patWithoutAlternatives()
		p.Expect(":")
	} else {
		param.Pat = &WildPat{p.Token.Span}
	}
	if !p.Eat("...") {
		param.Type = p.Type()
	}
	return param
}

// atNamedParam tells `pattern: Type` from the bare type that function pointers and edition 2015 allow.
func (p *Parser) atNamedParam() bool {
	depth := 0
	for ahead := p.Cursor; !ahead.AtEnd(); {
		switch {
		case ahead.eatChar('<'):
			depth++
		case ahead.eatChar('>'):
			depth--
		case depth == 0 && (ahead.is(":") || ahead.is(",")):
			return ahead.is(":")
		default:
			ahead.Next()
		}
	}
	return false
}

// selfParam parses `self` in any of its short forms, if that is next.
func (p *Parser) selfParam(param *Param) bool {
	start := p.Cursor
	isRef, lifetime, mutable := p.Eat("&"), p.lifetime(), p.Eat("mut")
	if !p.is("self") || p.Peek(1).startsWith(':') {
		p.Cursor = start
		return false
	}
	name := p.ident()
	span := p.since(start.Token.Span)
	param.Pat = &IdentPat{Span: span, Mutable: mutable && !isRef, Name: name}
	param.Type = &PathType{name.Span, NewPath(name.Span, "Self")}
	if isRef {
		param.Type = &RefType{span, lifetime, mutable, param.Type}
	}
	return true
}
