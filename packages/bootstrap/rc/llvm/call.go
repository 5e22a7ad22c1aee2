// Both sides of a call.

package llvm

import (
	"regexp"

	"rc/mir"
	"rc/mono"
	"rc/syntax"
	"rc/types"
)

// prologue moves the parameters into their locals. It returns the result's type and the parameters for LLVM.
func (f *function) prologue() (result string, params []register) {
	abi, variadic := abiOf(f.symbol.Instance.Def)
	if variadic {
		f.fail("a variadic function can be called, but not defined")
	}
	accept := func(t *types.Type, how passing) value {
		var registers []register
		for _, kind := range how.kinds {
			registers = append(registers, register{kind, f.newName("%a")})
		}
		params = how.appendTo(params, registers)
		return f.receive(f.layout(t), how, registers...)
	}
	f.abi = f.newConvention(abi, false, f.layout(f.body.Locals[0]))
	if result = f.abi.returned(); f.abi.result.mode == indirect {
		f.locals[0] = accept(f.body.Locals[0], f.abi.result)
	} else if f.abi.result.attribute != "" {
		result = f.abi.result.attribute + " " + result
	}
	for i := 1; i <= f.body.Params; i++ {
		f.locals[i] = accept(f.body.Locals[i], f.abi.parameter(f.layout(f.body.Locals[i])))
		if f.needsSlot[i] {
			f.locals[i] = f.inMemory(f.locals[i])
		}
	}
	if f.symbol.Instance.TracksCaller {
		f.caller = register{"ptr", "%caller"}
		params = append(params, f.caller)
	}
	return result, params
}

func (f *function) epilogue() {
	if f.abi.returned() == "void" {
		f.emit("ret void")
	} else {
		f.emit("ret %s", f.send(f.local(mir.Local(0)), f.abi.result)[0])
	}
}

// call is a call whose operands are evaluated. Its result has the target's type, and may be built in the target.
type call struct {
	at     syntax.Span
	args   []value
	target value
}

// call calls a function item or pointer.
func (f *function) call(callee value, c call) value {
	t := callee.Type
	if t.Kind == types.FnDef {
		return f.callInstance(f.program.Resolve(t.Def, t.Args), c)
	}
	return f.callAddress(f.scalar(callee), f.newConvention(t.Name, t.Variadic, c.target.Layout), c)
}

func (f *function) callInstance(callee *mono.Instance, c call) value {
	if callee.Kind == mono.Intrinsic {
		if result, done := f.intrinsic(callee, c); done {
			return result
		}
		if f.program.Body(callee) == nil {
			syntax.Fail(c.at, "the intrinsic `%s` is not supported", callee.Def.Name)
		}
	}
	if callee.Kind == mono.Item && len(c.args) == 0 && c.target.Type == types.BoolType {
		if answer, fixed := f.fixedAnswer(f.function(callee)); fixed {
			return inRegisters(c.target.Layout, answer)
		}
	}
	var address register
	if callee.Kind == mono.Virtual {
		self := c.args[0]
		if self.Tail == nil {
			self = f.deref(self, nil)
		}
		address, c.args[0] = f.vtableWord("ptr", self.metadata, callee.Slot), f.thin(f.addressOf(self, 0))
	} else {
		address = f.address(f.symbol, callee)
	}
	if callee.TracksCaller {
		c.args = append(c.args, f.thin(f.location(c.at)))
	}
	abi, variadic := abiOf(callee.Def)
	return f.callAddress(address, f.newConvention(abi, variadic, c.target.Layout), c)
}

var onlyReturns = regexp.MustCompile(`^(?:%s\d+ = alloca .*\n|store i8 \d, ptr %s.*\n)*ret i8 (\d)\n$`)

// fixedAnswer recognizes a function that does nothing but return true or false. The standard library puts many checks
// behind such functions, and those that are switched off then cost no code.
func (g *Generator) fixedAnswer(s *Symbol) (answer register, fixed bool) {
	g.define(s)
	if match := onlyReturns.FindStringSubmatch(parseFunction(s.definition).body); match != nil {
		return register{"i8", match[1]}, true
	}
	return register{}, false
}

var thinPointer = types.NewPtr(types.Unit, true)

func (f *function) thin(address register) value { return inRegisters(f.layout(thinPointer), address) }

// location returns what Location::caller() is at a call.
func (f *function) location(at syntax.Span) register {
	if f.caller.text != "" {
		return f.caller
	}
	return f.address(f.symbol, f.program.Location(at))
}

func (f *function) callAddress(address register, abi *convention, c call) value {
	var args []register
	if abi.result.mode == indirect {
		if !c.target.hasAddress() || c.target.needsCopy() {
			c.target = f.temporary(c.target.Layout)
		}
		args = abi.result.appendTo(args, f.send(c.target, abi.result))
	}
	for _, arg := range c.args {
		how := abi.parameter(arg.Layout)
		args = how.appendTo(args, f.send(arg, how))
	}
	signature := abi.returned()
	if abi.variadic { // On x86-64, fixed and variable arguments are passed alike.
		signature += " (...)"
	}
	if abi.returned() == "void" {
		f.emit("call %s %s(%s)", signature, address.text, list(args))
		return c.target
	}
	result := f.compute(abi.returned(), "call %s %s(%s)", signature, address.text, list(args))
	return f.receive(c.target.Layout, abi.result, result)
}
