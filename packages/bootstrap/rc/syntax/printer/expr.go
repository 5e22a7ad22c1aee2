// Expressions and statements. An operand gets parentheses unless it is atomic, so the text shows the tree's shape.

package printer

import (
	"strconv"
	"strings"

	"rc/syntax"
)

func parenthesize(needed bool, parts ...any) seq {
	return seq{when(needed, "("), seq(parts), when(needed, ")")}
}

func operand(expr syntax.Expr) seq {
	switch expr.(type) {
	case nil, *syntax.LitExpr, *syntax.PathExpr, *syntax.ParenExpr, *syntax.TupleExpr, *syntax.ArrayExpr,
		*syntax.CallExpr, *syntax.MethodCallExpr, *syntax.FieldExpr, *syntax.IndexExpr, *syntax.TryExpr:
		return seq{expr}
	}
	return parenthesize(true, expr)
}

// condition leaves a chain of `let` without parentheses, which it may not have.
func condition(expr syntax.Expr) seq {
	switch n := expr.(type) {
	case *syntax.LetExpr:
		return seq{n}
	case *syntax.BinaryExpr:
		if _, isLet := n.Right.(*syntax.LetExpr); n.Op == syntax.And {
			return seq{condition(n.Left), " && ", when(isLet, n.Right), when(!isLet, operand(n.Right))}
		}
	}
	return operand(expr)
}

func literal(n *syntax.LitExpr) string {
	asChar := func(quoted string) string { return "'" + quoted[1:len(quoted)-1] + "'" }
	switch n.Kind {
	case syntax.BoolLit:
		return strconv.FormatBool(!n.Bits.IsZero())
	case syntax.IntLit:
		return n.Bits.String()
	case syntax.CharLit:
		return asChar(syntax.Quote(string(rune(n.Bits.Lo))))
	case syntax.ByteLit:
		return "b" + asChar(strings.ReplaceAll(syntax.QuoteBytes(string([]byte{byte(n.Bits.Lo)}))[1:], "'", `\'`))
	case syntax.StrLit:
		return syntax.Quote(n.Text)
	case syntax.ByteStrLit:
		return syntax.QuoteBytes(n.Text)
	case syntax.CStrLit:
		return "c" + syntax.QuoteBytes(n.Text)[1:]
	}
	if strings.HasSuffix(n.Text, ".") {
		return n.Text + "0"
	}
	return n.Text
}

func operatorForm(part any) seq {
	switch n := part.(type) {
	case *syntax.LitExpr:
		return seq{literal(n), n.Suffix}
	case *syntax.PathExpr:
		return seq{n.Path}
	case *syntax.ParenExpr:
		return parenthesize(true, n.Expr)
	case *syntax.UnaryExpr:
		return seq{n.Op.String(), operand(n.Operand)}
	case *syntax.BinaryExpr:
		return seq{operand(n.Left), " ", n.Op.String(), " ", operand(n.Right)}
	case *syntax.AssignExpr:
		return seq{operand(n.Left), " = ", operand(n.Right)}
	case *syntax.AssignOpExpr:
		return seq{operand(n.Left), " ", n.Op.String(), "= ", operand(n.Right)}
	case *syntax.BorrowExpr:
		return seq{"&", when(n.Raw, "raw "), when(n.Raw || n.Mutable, pointerKind(n.Mutable)), operand(n.Operand)}
	case *syntax.CastExpr:
		return seq{operand(n.Operand), " as ", n.Type}
	case *syntax.CallExpr:
		_, isField := n.Callee.(*syntax.FieldExpr)
		return seq{parenthesize(isField, operand(n.Callee)), "(", commas(n.Args), ")"}
	case *syntax.MethodCallExpr:
		return seq{operand(n.Receiver), ".", n.Method, "(", commas(n.Args), ")"}
	case *syntax.FieldExpr:
		return seq{operand(n.Base), ".", n.Name}
	case *syntax.IndexExpr:
		return seq{operand(n.Base), "[", n.Index, "]"}
	case *syntax.TryExpr:
		return seq{operand(n.Operand), "?"}
	case *syntax.RangeExpr:
		return seq{operand(n.Lo), "..", when(n.Inclusive, "="), operand(n.Hi)}
	case *syntax.TupleExpr:
		return tuple(n.Elems)
	case *syntax.ArrayExpr:
		return seq{"[", commas(n.Elems), "]"}
	case *syntax.RepeatExpr:
		return seq{"[", n.Elem, "; ", n.Len, "]"}
	case *syntax.StructExpr:
		return seq{n.Path, " ", braces(commasThen(n.Fields, when(n.Rest || n.Base != nil, "..", n.Base)))}
	case *syntax.ExprField:
		return seq{n.Name, ": ", n.Value}
	case *syntax.OffsetOfExpr:
		return seq{"builtin # offset_of(", n.Type, ", ", join(n.Fields, "."), ")"}
	case *syntax.UnsupportedExpr:
		return seq{"compile_error!(", syntax.Quote(n.What), ")"}
	}
	return nil
}

func label(name *syntax.Ident) seq { return when(name != nil, name, ": ") }

func controlForm(part any) seq {
	switch n := part.(type) {
	case *syntax.Ident:
		return seq{*n}
	case *syntax.Block:
		content := append(join(n.Stmts, " "), when(n.Tail != nil, when(len(n.Stmts) > 0, " "), n.Tail)...)
		return seq{label(n.Label), when(n.Unsafe, "unsafe "), braces(content)}
	case *syntax.LetStmt:
		value := after(" = ", n.Init)
		if n.Else != nil {
			value = seq{" = ", operand(n.Init), " else ", n.Else}
		}
		return seq{when(n.Super, "super "), "let ", n.Pat, after(": ", n.Type), value, ";"}
	case *syntax.ExprStmt:
		return seq{n.Expr, ";"}
	case *syntax.LetExpr:
		return seq{"let ", n.Pat, " = ", operand(n.Value)}
	case *syntax.IfExpr:
		return seq{"if ", condition(n.Cond), " ", n.Then, after(" else ", n.Else)}
	case *syntax.MatchExpr:
		return seq{"match ", operand(n.Value), " ", braces(commas(n.Arms))}
	case *syntax.Arm:
		return seq{n.Pat, when(n.Guard != nil, " if ", condition(n.Guard)), " => ", n.Body}
	case *syntax.LoopExpr:
		return seq{label(n.Label), "loop ", n.Body}
	case *syntax.WhileExpr:
		return seq{label(n.Label), "while ", condition(n.Cond), " ", n.Body}
	case *syntax.ForExpr:
		return seq{label(n.Label), "for ", n.Pat, " in ", operand(n.Iter), " ", n.Body}
	case *syntax.BreakExpr:
		return seq{"break", after(" ", n.Label), after(" ", n.Value)}
	case *syntax.ContinueExpr:
		return seq{"continue", after(" ", n.Label)}
	case *syntax.ReturnExpr:
		return seq{"return", after(" ", n.Value)}
	case *syntax.YeetExpr:
		return seq{"do yeet", after(" ", n.Value)}
	case *syntax.TryBlockExpr:
		return seq{"try", after(" bikeshed ", n.Type), " ", n.Body}
	case *syntax.ConstBlockExpr:
		return seq{"const ", n.Body}
	case *syntax.ClosureExpr:
		return seq{when(n.Move, "move "), "|", commas(n.Params), "|", after(" -> ", n.Result), " ", n.Body}
	}
	return nil
}
