// This file turns rc's typed tree into nodes.

package rows

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"rc/defs"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

// rustc's names for operators, coercions and the kinds of closures.
var (
	operators = map[syntax.Op]string{
		syntax.Add: "Add", syntax.Sub: "Sub", syntax.Mul: "Mul", syntax.Div: "Div", syntax.Rem: "Rem",
		syntax.BitAnd: "BitAnd", syntax.BitOr: "BitOr", syntax.BitXor: "BitXor", syntax.Shl: "Shl", syntax.Shr: "Shr",
		syntax.Eq: "Eq", syntax.Ne: "Ne", syntax.Lt: "Lt", syntax.Le: "Le", syntax.Gt: "Gt", syntax.Ge: "Ge",
		syntax.And: "And", syntax.Or: "Or", syntax.Neg: "Neg", syntax.Not: "Not",
	}
	coercions = map[thir.Coercion]string{
		thir.NeverToAny: "NeverToAny", thir.Unsize: "Unsize", thir.ReifyFnPointer: "ReifyFnPointer",
		thir.ClosureFnPointer: "ClosureFnPointer", thir.UnsafeFnPointer: "UnsafeFnPointer",
		thir.MutToConstPointer: "MutToConstPointer", thir.ArrayToPointer: "ArrayToPointer",
	}
	closureKinds = map[types.ClosureKind]string{types.Fn: "Fn", types.FnMut: "FnMut", types.FnOnce: "FnOnce"}
	modes        = map[thir.Mode]string{thir.ByValue: "move", thir.ByRef: "shared", thir.ByMutRef: "mutable"}
)

func keyOf(def *defs.Def) string { return pathOf(def) + when(def.Kind == defs.AnonConst, anonymous) }

func (p printer) body(body *thir.Body) *node {
	n := &node{}
	n.Position = body.Value.Span.String()
	for _, param := range body.Params {
		n.operands = append(n.operands, p.pattern(param))
	}
	n.operands = append(n.operands, p.expr(body.Value))
	return n
}

func (p printer) expr(e *thir.Expr) *node {
	n := &node{}
	n.Type = p.typ(e.Type)
	e.Children(thir.Visitor{
		Expr: func(operand *thir.Expr) {
			if !isFieldDefault(operand) {
				n.operands = append(n.operands, p.expr(operand))
			}
		},
		Pat: func(pattern *thir.Pat) { n.operands = append(n.operands, p.pattern(pattern)) },
	})
	n.Kind, n.Detail = p.describe(e)
	switch k := e.Kind.(type) {
	case *thir.DropTemps:
		return n.operands[0]
	case *thir.Var:
		n.variable, n.Name = k.Variable, k.Variable.Name.Name
	case *thir.Call:
		n.operands = slices.Concat(n.operands[1:], n.operands[:1])
	case *thir.ConstBlock:
		n.operands = append(n.operands, p.body(k.Body))
	case *thir.Closure:
		n.operands = append(n.operands, p.body(k.Body))
		for _, captured := range k.Body.Captures {
			n.operands = append(n.operands, capture(n, modes[captured.Mode], p.expr(captured.Place)))
		}
	}
	return n.simplified()
}

// isFieldDefault reports whether e stands for the `..` in `S { .. }`, which rustc's tree leaves implicit.
func isFieldDefault(e *thir.Expr) bool {
	constant, ok := e.Kind.(*thir.Const)
	return ok && constant.Value.Kind == types.Unevaluated && constant.Value.Def.Parent.Kind == defs.Field
}

func (p printer) describe(e *thir.Expr) (kind, detail string) {
	switch k := e.Kind.(type) {
	case *thir.Block:
		return "", ""
	case *thir.Literal:
		return "literal", when(k.Negated, "-") + literalText(k.Lit)
	case *thir.FnItem:
		return "function", ""
	case *thir.Const:
		if k.Value.Kind == types.Unevaluated {
			return "constant", applied(pathOf(k.Value.Def), p.types(k.Value.Args))
		}
		return "constant", p.typ(k.Value)
	case *thir.ConstBlock:
		return "const-block", ""
	case *thir.Static:
		return "static", pathOf(k.Def)
	case *thir.Var:
		return "variable", ""
	case *thir.Field:
		return "field", strconv.Itoa(k.Index)
	case *thir.Borrow:
		return "borrow", borrow(k.Raw, k.Mutable)
	case *thir.Unary:
		return "unary", operators[k.Op]
	case *thir.Binary:
		return "binary", operators[k.Op]
	case *thir.AssignOp:
		return "assign", operators[k.Op]
	case *thir.Coerce:
		return "coerce", coercions[k.Coercion]
	case *thir.Closure:
		return "closure", closureKinds[k.Body.Kind]
	case *thir.Adt:
		for _, field := range k.Fields {
			detail += when(!isFieldDefault(field.Value), " ."+strconv.Itoa(field.Index))
		}
		return "construct", strconv.Itoa(k.Variant) + detail
	}
	return strings.ToLower(strings.TrimPrefix(fmt.Sprintf("%T", e.Kind), "*thir.")), ""
}

func literalText(literal *syntax.LitExpr) string {
	switch literal.Kind {
	case syntax.BoolLit:
		return strconv.FormatBool(!literal.Bits.IsZero())
	case syntax.FloatLit:
		return literal.Text
	case syntax.StrLit, syntax.ByteStrLit:
		return quote(literal.Text)
	case syntax.CStrLit:
		return quote(literal.Text + "\x00")
	}
	return literal.Bits.String()
}

func (p printer) pattern(pattern *thir.Pat) *node {
	n := &node{}
	pattern.Children(thir.Visitor{Pat: func(part *thir.Pat) { n.operands = append(n.operands, p.pattern(part)) }})
	switch k := pattern.Kind.(type) {
	case *thir.BindingPat:
		n.Fact = Fact{"binding", modes[k.Mode] + " ", p.typ(k.Variable.Type)}
		n.variable, n.Name = k.Variable, k.Variable.Name.Name
	case *thir.FieldsPat:
		if pattern.Type.IsEnum() {
			n.Fact = Fact{"variant", strconv.Itoa(k.Variant), p.typ(pattern.Type)}
		}
	}
	return n
}
