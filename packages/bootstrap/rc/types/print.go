// Types as text, for messages and tests. Definitions appear by their names alone, so the text is not unique.

package types

import (
	"fmt"
	"math/big"
	"strings"

	"rc/defs"
)

func (t *Type) String() string {
	switch t.Kind {
	case Adt, Foreign, DynTrait:
		return t.Def.Name + t.Args.bracketed()
	case Ref:
		return choose(t.Mutable, "&mut ", "&") + t.Elem().String()
	case Ptr:
		return choose(t.Mutable, "*mut ", "*const ") + t.Elem().String()
	case Slice, Array:
		return "[" + t.Args.join("; ") + "]"
	case Tuple:
		return "(" + t.Args.String() + choose(len(t.Args) == 1, ",)", ")")
	case FnDef:
		return "fn " + t.Def.Name + t.Args.bracketed()
	case FnPtr:
		return choose(t.Unsafe, "unsafe ", "") + choose(t.Name != "", `extern "`+t.Name+`" `, "") +
			"fn(" + t.Params().String() + choose(t.Variadic, ", ...)", ")") +
			choose(t.Result() != Unit, " -> "+t.Result().String(), "")
	case Closure:
		return "{closure " + t.ClosureSig().String() + "}"
	case Dyn:
		return "dyn " + t.Args.join(" + ")
	case DynBinding:
		return t.Def.Name + " = " + t.Args.Last().String()
	case Pattern:
		return t.Args[0].String() + " is " + choose(len(t.Args) == 1, "!null", t.Args[1:].join("..="))
	case Projection, Opaque:
		return aliasString(t.Def, t.Args)
	case Var:
		return fmt.Sprintf("?%d", t.Index)
	case IntVar:
		return "{integer}"
	case FloatVar:
		return "{float}"
	case Value:
		return t.valueString()
	case Unevaluated:
		return "{const " + t.Def.Name + t.Args.bracketed() + "}"
	}
	return t.Name
}

func aliasString(def *defs.Def, args Args) string {
	if def.Kind == defs.Opaque {
		return "{opaque " + def.Parent.Name + args.bracketed() + "}"
	}
	own := len(def.Parent.Params)
	return fmt.Sprintf("<%s as %s%s>::%s%s",
		args[0], def.Parent.Name, args[1:own].bracketed(), def.Name, args[own:].bracketed())
}

func (t *Type) valueString() string {
	of := t.Args[0]
	switch of.Kind {
	case Bool:
		return fmt.Sprint(t.Bits.Lo != 0)
	case Char:
		return fmt.Sprintf("%q", rune(t.Bits.Lo))
	}
	n := new(big.Int).SetUint64(t.Bits.Hi)
	n.Lsh(n, 64).Or(n, new(big.Int).SetUint64(t.Bits.Lo))
	if of.Kind == Int && n.BitLen() == of.Width() {
		n.Sub(n, new(big.Int).Lsh(big.NewInt(1), uint(of.Width())))
	}
	return n.String()
}

func (p Predicate) String() string {
	if p.Equals != nil {
		return aliasString(p.Def, p.Args) + " == " + p.Equals.String()
	}
	return p.Self().String() + ": " + p.Def.Name + p.Args[1:].bracketed()
}

func (args Args) String() string { return args.join(", ") }

func (args Args) bracketed() string { return choose(len(args) > 0, "<"+args.String()+">", "") }

func (args Args) join(separator string) string {
	texts := make([]string, len(args))
	for i, arg := range args {
		texts[i] = arg.String()
	}
	return strings.Join(texts, separator)
}

func choose(condition bool, yes, no string) string {
	if condition {
		return yes
	}
	return no
}
