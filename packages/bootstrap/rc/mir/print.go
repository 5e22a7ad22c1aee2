// This file prints a body.

package mir

import (
	"fmt"
	"strings"
)

// String lists a body's locals and blocks.
func (b *Body) String() string {
	var text strings.Builder
	for i, t := range b.Locals {
		fmt.Fprintf(&text, "let _%d: %v\n", i, t)
	}
	for _, block := range b.Blocks {
		fmt.Fprintf(&text, "bb%d:\n", block.Index)
		for _, stmt := range block.Stmts {
			fmt.Fprintf(&text, "    %s\n", showStmt(stmt))
		}
		fmt.Fprintf(&text, "    %s\n", showTerminator(block.End))
	}
	return text.String()
}

// String writes a place with all its steps as suffixes, as in `_1.*.0`.
func (p *Place) String() string {
	text := fmt.Sprintf("_%d", p.Local)
	for _, step := range p.Steps {
		switch step.Kind {
		case Deref:
			text += ".*"
		case Field:
			if step.Variant != 0 {
				text += fmt.Sprintf("#%d", step.Variant)
			}
			text += fmt.Sprintf(".%d", step.Index)
		case Index:
			text += fmt.Sprintf("[_%d]", step.Index)
		case Element:
			text += fmt.Sprintf("[%d]", step.Index)
		case ElementFromEnd:
			text += fmt.Sprintf("[-%d]", step.Index)
		case Subslice:
			text += fmt.Sprintf("[%d..-%d]", step.Index, step.Suffix)
		}
	}
	return text
}

func showStmt(stmt Stmt) string {
	switch s := stmt.(type) {
	case *Assign:
		return fmt.Sprintf("%v = %s", s.Place, showRvalue(s.Value))
	case *Call:
		return fmt.Sprintf("%v = call %s(%s)", s.Result, showOperand(s.Callee), showOperands(s.Args))
	}
	return fmt.Sprintf("drop %v", stmt.(*Drop).Place)
}

func showTerminator(end Terminator) string {
	switch t := end.(type) {
	case *Goto:
		return fmt.Sprintf("goto bb%d", t.Target.Index)
	case *Switch:
		text := "switch " + showOperand(t.Value)
		for _, branch := range t.Cases {
			text += fmt.Sprintf(", %v: bb%d", branch.Bits, branch.Target.Index)
		}
		return text + fmt.Sprintf(", otherwise bb%d", t.Otherwise.Index)
	case *Return:
		return "return"
	}
	return "unreachable"
}

var castNames = [...]string{Convert: "convert", Transmute: "transmute", Unsize: "unsize", FnPointer: "reify"}

func showRvalue(value Rvalue) string {
	switch v := value.(type) {
	case *Address:
		return fmt.Sprintf("&%v", v.Place)
	case *Unary:
		return fmt.Sprintf("%v%s", v.Op, showOperand(v.Operand))
	case *Binary:
		return fmt.Sprintf("%s %v %s", showOperand(v.Left), v.Op, showOperand(v.Right))
	case *Cast:
		return castNames[v.Kind] + " " + showOperand(v.Operand)
	case *Aggregate:
		return fmt.Sprintf("#%d{%s}", v.Variant, showOperands(v.Fields))
	case *Repeat:
		return "repeat " + showOperand(v.Elem)
	case *Len:
		return fmt.Sprintf("length %v", v.Place)
	case *VariantOf:
		return fmt.Sprintf("variant %v", v.Place)
	case *Discriminant:
		return fmt.Sprintf("discriminant %v", v.Place)
	}
	return showOperand(value)
}

func showOperands(operands []Operand) string {
	texts := make([]string, len(operands))
	for i, operand := range operands {
		texts[i] = showOperand(operand)
	}
	return strings.Join(texts, ", ")
}

func showOperand(operand Operand) string {
	switch o := operand.(type) {
	case *Scalar:
		return fmt.Sprintf("%v_%v", o.Bits, o.Type)
	case *Bytes:
		return fmt.Sprintf("%q", o.Data)
	case *ZeroSized:
		return o.Type.String()
	case *Const:
		return fmt.Sprintf("const %v", o.Value)
	case *Promoted:
		return fmt.Sprintf("promoted %v", o.Type)
	case *StaticAddress:
		return fmt.Sprintf("static %v", o.Def)
	}
	return operand.(*Place).String()
}
