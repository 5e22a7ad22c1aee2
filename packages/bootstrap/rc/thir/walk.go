// This file visits the parts of a typed tree.

package thir

// Visitor receives expressions and patterns. Either function may be nil.
type Visitor struct {
	Expr func(*Expr)
	Pat  func(*Pat)
}

func (v Visitor) exprs(list ...*Expr) {
	for _, e := range list {
		if e != nil && v.Expr != nil {
			v.Expr(e)
		}
	}
}

func (v Visitor) pats(list ...*Pat) {
	for _, p := range list {
		if p != nil && v.Pat != nil {
			v.Pat(p)
		}
	}
}

// deep returns a visitor that shows v each node, and then everything inside that node.
func (v Visitor) deep() Visitor {
	var deep Visitor
	deep.Expr = func(e *Expr) {
		v.exprs(e)
		e.Children(deep)
	}
	deep.Pat = func(p *Pat) {
		v.pats(p)
		p.Children(deep)
	}
	return deep
}

// Walk visits every expression and pattern of a body, parents first. It does not enter nested bodies.
func (b *Body) Walk(v Visitor) {
	deep := v.deep()
	deep.pats(b.Params...)
	deep.exprs(b.Value)
}

// Walk visits an expression and everything inside it, parents first. It does not enter nested bodies.
func (e *Expr) Walk(v Visitor) { v.deep().exprs(e) }

// Walk visits a pattern and everything inside it, parents first.
func (p *Pat) Walk(v Visitor) { v.deep().pats(p) }

// Children visits the direct parts of an expression from left to right, and a value before its pattern.
func (e *Expr) Children(v Visitor) {
	switch k := e.Kind.(type) {
	case *Field:
		v.exprs(k.Base)
	case *Index:
		v.exprs(k.Base, k.Index)
	case *Deref:
		v.exprs(k.Operand)
	case *Borrow:
		v.exprs(k.Operand)
	case *Unary:
		v.exprs(k.Operand)
	case *Binary:
		v.exprs(k.Left, k.Right)
	case *Assign:
		v.exprs(k.Left, k.Right)
	case *AssignOp:
		v.exprs(k.Left, k.Right)
	case *Cast:
		v.exprs(k.Operand)
	case *Coerce:
		v.exprs(k.Operand)
	case *Call:
		v.exprs(k.Callee)
		v.exprs(k.Args...)
	case *ClosureCall:
		v.exprs(k.Callee, k.Args)
	case *Tuple:
		v.exprs(k.Elems...)
	case *Array:
		v.exprs(k.Elems...)
	case *Repeat:
		v.exprs(k.Elem)
	case *Adt:
		for _, field := range k.Fields {
			v.exprs(field.Value)
		}
		v.exprs(k.Base)
	default:
		e.controlChildren(v)
	}
}

func (e *Expr) controlChildren(v Visitor) {
	switch k := e.Kind.(type) {
	case *Block:
		for _, stmt := range k.Stmts {
			v.exprs(stmt.Value)
			v.pats(stmt.Pat)
			v.exprs(stmt.Else)
		}
		v.exprs(k.Tail)
	case *DropTemps:
		v.exprs(k.Operand)
	case *Let:
		v.exprs(k.Value)
		v.pats(k.Pat)
	case *If:
		v.exprs(k.Cond, k.Then, k.Else)
	case *Match:
		v.exprs(k.Value)
		for _, arm := range k.Arms {
			v.pats(arm.Pat)
			v.exprs(arm.Guard, arm.Body)
		}
	case *Loop:
		v.exprs(k.Body)
	case *Break:
		v.exprs(k.Value)
	case *Return:
		v.exprs(k.Value)
	}
}

// Children visits the direct parts of a pattern from left to right.
func (p *Pat) Children(v Visitor) {
	switch k := p.Kind.(type) {
	case *BindingPat:
		v.pats(k.Sub)
	case *DerefPat:
		v.pats(k.Sub)
	case *FieldsPat:
		for _, field := range k.Fields {
			v.pats(field.Pat)
		}
	case *ConstPat:
		v.exprs(k.Value)
	case *RangePat:
		v.exprs(k.Lo, k.Hi)
	case *SlicePat:
		v.pats(k.Prefix...)
		v.pats(k.Rest)
		v.pats(k.Suffix...)
	case *OrPat:
		v.pats(k.Alternatives...)
	}
}
