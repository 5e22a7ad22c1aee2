// Operators and conversions on scalars. The few that decide branches are computed at once if their operands are known.

package llvm

import (
	"rc/layout"
	"rc/syntax"
	"rc/types"
)

// instructions has each operator's instruction or predicate for the classes Unsigned, Signed, Float and Pointer.
var instructions = [...][4]string{
	syntax.Add:    {"add", "add", "fadd"},
	syntax.Sub:    {"sub", "sub", "fsub"},
	syntax.Mul:    {"mul", "mul", "fmul"},
	syntax.Div:    {"udiv", "sdiv", "fdiv"},
	syntax.Rem:    {"urem", "srem", "frem"},
	syntax.BitAnd: {"and", "and"},
	syntax.BitOr:  {"or", "or"},
	syntax.BitXor: {"xor", "xor"},
	syntax.Shl:    {"shl", "shl"},
	syntax.Shr:    {"lshr", "ashr"},
	syntax.Eq:     {"eq", "eq", "oeq", "eq"},
	syntax.Ne:     {"ne", "ne", "une", "ne"},
	syntax.Lt:     {"ult", "slt", "olt", "ult"},
	syntax.Le:     {"ule", "sle", "ole", "ule"},
	syntax.Gt:     {"ugt", "sgt", "ogt", "ugt"},
	syntax.Ge:     {"uge", "sge", "oge", "uge"},
}

// operate writes an instruction whose operands and result have one type.
func (f *function) operate(instruction string, a, b register) register {
	if b.text == "0" && (instruction == "add" || instruction == "sub") || b.text == "1" && instruction == "mul" {
		return a
	}
	return f.compute(a.kind, "%s %s, %s", instruction, a, b.text)
}

// compare compares integers or addresses, and returns an i1.
func (f *function) compare(predicate string, a, b register) register {
	switch {
	case !a.isLiteral() || !b.isLiteral() || predicate != "eq" && predicate != "ne":
		return f.compute("i1", "icmp %s %s, %s", predicate, a, b.text)
	case (a == b) == (predicate == "eq"):
		return register{"i1", "1"}
	}
	return register{"i1", "0"}
}

func (f *function) choose(condition, yes, no register) register {
	switch condition.text {
	case "1":
		return yes
	case "0":
		return no
	}
	return f.compute(yes.kind, "select %s, %s, %s", condition, yes, no)
}

// boolean turns an i1 into a bool.
func (f *function) boolean(condition register) register {
	if condition.isLiteral() {
		return register{"i8", condition.text}
	}
	b := f.compute("i8", "zext %s to i8", condition)
	f.conditions[b] = condition
	return b
}

// builtin calls one of LLVM's intrinsics. LLVM declares it, and completes its name from the types.
func (f *function) builtin(kind, name string, args ...register) register {
	return f.compute(kind, "call %s @llvm.%s(%s)", kind, name, list(args))
}

func (f *function) unary(op syntax.Op, v value) register {
	switch r := f.scalar(v); {
	case v.Type == types.BoolType:
		return f.boolean(f.compare("eq", r, r.with(0)))
	case op == syntax.Not:
		return f.operate("xor", r, r.with(-1))
	case v.Type.IsFloat():
		return f.compute(r.kind, "fneg %s", r)
	default:
		return f.operate("sub", r.with(0), r)
	}
}

func (f *function) binary(op syntax.Op, left, right value) register {
	left, right = f.load(left), f.load(right)
	a, b, scalar := left.parts[0], right.parts[0], left.Scalars[0]
	switch instruction := instructions[op][scalar.Class]; {
	case op == syntax.Shl || op == syntax.Shr:
		amount := f.operate("and", f.convert(b, right.Scalars[0], scalar), a.with(8*scalar.Size-1))
		return f.operate(instruction, a, amount)
	case op < syntax.Eq:
		return f.operate(instruction, a, b)
	case scalar.Class == layout.Float:
		return f.boolean(f.compute("i1", "fcmp %s %s, %s", instruction, a, b.text))
	case len(left.Scalars) == 2: // Wide pointers with equal addresses compare by their metadata.
		byMetadata := f.compare(instruction, left.parts[1], right.parts[1])
		return f.boolean(f.choose(f.compare("eq", a, b), byMetadata, f.compare(instruction, a, b)))
	default:
		return f.boolean(f.compare(instruction, a, b))
	}
}

// bySign chooses between two words according to an integer's class.
func bySign(integer layout.Scalar, signed, unsigned string) string {
	if integer.Class == layout.Signed {
		return signed
	}
	return unsigned
}

var usize = layout.Scalar{Size: layout.Word}

// convert is `as` between scalars. A float saturates when it becomes an integer.
func (f *function) convert(r register, from, to layout.Scalar) register {
	var instruction string
	switch fromFloat, toFloat := from.Class == layout.Float, to.Class == layout.Float; {
	case r.kind == kindOf(to):
		return r
	case from.Class == layout.Pointer:
		instruction = "ptrtoint"
	case to.Class == layout.Pointer:
		instruction, r = "inttoptr", f.convert(r, from, usize)
	case fromFloat && !toFloat:
		return f.builtin(kindOf(to), bySign(to, "fptosi.sat", "fptoui.sat"), r)
	case fromFloat && from.Size < to.Size:
		instruction = "fpext"
	case fromFloat:
		instruction = "fptrunc"
	case toFloat:
		instruction = bySign(from, "sitofp", "uitofp")
	case from.Size < to.Size:
		instruction = bySign(from, "sext", "zext")
	default:
		instruction = "trunc"
	}
	return f.compute(kindOf(to), "%s %s to %s", instruction, r, kindOf(to))
}
