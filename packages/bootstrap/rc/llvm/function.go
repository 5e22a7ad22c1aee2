// A function: its text, blocks, statements and terminators.

package llvm

import (
	"bytes"
	"fmt"
	"strconv"

	"rc/layout"
	"rc/mir"
	"rc/syntax"
	"rc/types"
)

// function is the state of writing one function.
type function struct {
	*Generator
	*plan
	symbol       *Symbol
	body         *mir.Body
	args         types.Args
	abi          *convention
	layouts      map[*types.Type]*layout.Layout // By generic type.
	locals       []value
	jumps        []int                 // By block: how many jumps to it were written.
	conditions   map[register]register // The i1 from which a bool was made.
	caller       register              // The location that a #[track_caller] function was given.
	slots, code  []byte
	lastRegister int
	lastStore    stored
}

// longestChain is the greatest number of cases that are tested one by one.
const longestChain = 4

func (g *Generator) newFunction(s *Symbol) *function {
	f := &function{
		Generator: g, symbol: s, layouts: map[*types.Type]*layout.Layout{}, conditions: map[register]register{},
	}
	f.code, g.spare = g.spare, nil
	return f
}

// defineFunction writes only the blocks that a jump reaches. So, as in rustc, nothing is instantiated for a branch
// that a constant rules out.
func (g *Generator) defineFunction(s *Symbol) {
	f := g.newFunction(s)
	f.body, f.args = g.program.Body(s.Instance), s.Instance.Args
	if g.plans[f.body] == nil {
		g.plans[f.body] = makePlan(f.body)
	}
	f.plan, f.locals, f.jumps = g.plans[f.body], make([]value, len(f.body.Locals)), make([]int, len(f.body.Blocks))
	result, params := f.prologue()
	f.jump(f.body.Blocks[0])
	for _, block := range f.order {
		if f.jumps[block.Index] > 0 {
			f.enter(block)
			for _, stmt := range block.Stmts {
				f.statement(stmt)
			}
			f.terminator(block.End)
		}
	}
	f.finish(result, params)
}

// enter begins a block. If only the last instruction jumps to it, the current block goes on instead.
func (f *function) enter(block *mir.Block) {
	name := "b" + strconv.Itoa(block.Index)
	code, follows := bytes.CutSuffix(f.code, []byte("br label %"+name+"\n"))
	if follows && f.jumps[block.Index] == 1 && !f.startsLoop[block.Index] {
		f.code = code
	} else {
		f.emit("%s:", name)
	}
}

func (f *function) finish(result string, params []register) {
	f.symbol.definition = functionText{result, list(params), string(f.slots) + string(f.code)}.define(f.symbol.Name)
	f.spare = f.code[:0]
}

// emit writes an instruction without a result, or a label.
func (f *function) emit(format string, args ...any) {
	f.code = append(fmt.Appendf(f.code, format, args...), '\n')
}

// compute writes an instruction whose result has the given LLVM type.
func (f *function) compute(kind, format string, args ...any) register {
	result := register{kind, f.newName("%")}
	f.code = append(append(f.code, result.text...), " = "...)
	f.emit(format, args...)
	return result
}

func (f *function) newName(prefix string) string {
	f.lastRegister++
	return prefix + strconv.Itoa(f.lastRegister)
}

// layout returns the layout of one of the body's types in this instance.
func (f *function) layout(generic *types.Type) *layout.Layout {
	l := f.layouts[generic]
	if l == nil {
		l = f.program.Layouts.Of(f.program.Type(generic, f.args))
		f.layouts[generic] = l
	}
	return l
}

func (f *function) fail(format string, args ...any) {
	syntax.Fail(f.symbol.Instance.Def, format, args...)
}

func (f *function) statement(stmt mir.Stmt) {
	switch stmt := stmt.(type) {
	case *mir.Assign:
		target := f.place(stmt.Place)
		f.assign(stmt.Place, target, f.rvalue(stmt.Value, target))
	case *mir.Call:
		callee, args := f.operand(stmt.Callee), f.operands(stmt.Args)
		target := f.place(stmt.Result)
		f.assign(stmt.Result, target, f.call(callee, call{stmt.Span, args, target}))
	case *mir.Drop:
		f.drop(stmt.Place)
	}
}

func (f *function) drop(place *mir.Place) {
	glue := f.program.DropGlue(f.layout(f.body.TypeOf(place)).Type)
	if glue == nil {
		return
	}
	v := f.place(place)
	if v.needsCopy() { // As in rustc, a misaligned field is moved before it is dropped.
		v = f.copyOf(v)
	}
	pointer := f.reference(v, f.layout(types.NewPtr(v.Type, true)))
	f.callInstance(glue, call{args: []value{pointer}, target: value{Layout: f.layout(types.Unit)}})
}

// assign gives a value to a place, which was evaluated to target. The value may have been built there already.
func (f *function) assign(place *mir.Place, target, v value) {
	if v.Size != target.Size {
		f.fail("a value of type `%s` is assigned to a place of type `%s`", v.Type, target.Type)
	}
	if target.hasAddress() {
		f.store(target, v)
	} else if len(place.Steps) == 0 {
		f.locals[place.Local].parts = f.load(v).parts
	}
}

func (f *function) terminator(end mir.Terminator) {
	switch end := end.(type) {
	case *mir.Goto:
		f.jump(end.Target)
	case *mir.Switch:
		f.branch(end)
	case *mir.Return:
		f.epilogue()
	default:
		f.trap()
	}
}

func (f *function) trap() { f.emit("call void @llvm.trap()\nunreachable") }

// label returns a block as an operand, and notes that it is reached.
func (f *function) label(block *mir.Block) string {
	f.jumps[block.Index]++
	return "label %b" + strconv.Itoa(block.Index)
}

func (f *function) jump(block *mir.Block) { f.emit("br %s", f.label(block)) }

func (f *function) branch(s *mir.Switch) {
	v := f.scalar(f.operand(s.Value))
	switch condition, isCondition := f.conditions[v]; {
	case v.isLiteral() || len(s.Cases) == 0:
		target := s.Otherwise
		for _, c := range s.Cases {
			if c.Bits.String() == v.text {
				target = c.Target
			}
		}
		f.jump(target)
	case isCondition && len(s.Cases) == 1 && s.Cases[0].Bits.IsZero():
		f.emit("br %s, %s, %s", condition, f.label(s.Otherwise), f.label(s.Cases[0].Target))
	case len(s.Cases) <= longestChain:
		for i, c := range s.Cases {
			equal := f.compute("i1", "icmp eq %s, %s", v, c.Bits)
			if i == len(s.Cases)-1 {
				f.emit("br %s, %s, %s", equal, f.label(c.Target), f.label(s.Otherwise))
			} else {
				f.emit("br %s, %s, label %%%s\n%[3]s:", equal, f.label(c.Target), f.newName("next"))
			}
		}
	default:
		f.emit("switch %s, %s [", v, f.label(s.Otherwise))
		for _, c := range s.Cases {
			f.emit("%s %s, %s", v.kind, c.Bits, f.label(c.Target))
		}
		f.emit("]")
	}
}
