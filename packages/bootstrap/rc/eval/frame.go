// This file runs the statements of one call.

package eval

import (
	"strings"

	"rc/layout"
	"rc/mir"
	"rc/mono"
	"rc/syntax"
	"rc/types"
)

// maxDepth turns endless recursion into an error. rustc's own limit is far lower.
const maxDepth = 10000

// frame is a running body.
type frame struct {
	*Evaluator
	body   *mir.Body
	args   types.Args
	locals []place     // Each is allocated when it is first used.
	caller syntax.Span // For a function with #[track_caller]: where it was called.
}

func (e *Evaluator) newFrame(body *mir.Body, args types.Args) *frame {
	return &frame{Evaluator: e, body: body, args: args, locals: make([]place, len(body.Locals))}
}

func (f *frame) layoutOf(generic *types.Type) *layout.Layout {
	return f.program.Layouts.Of(f.program.Type(generic, f.args))
}

func (f *frame) local(index mir.Local) place {
	if f.locals[index].Layout == nil {
		f.locals[index] = allocate(f.layoutOf(f.body.Locals[index]))
	}
	return f.locals[index]
}

// run runs the body, and gives its position to a failure that has none.
func (f *frame) run() {
	f.depth++
	defer func() { f.depth-- }()
	if f.depth > maxDepth {
		fail("a constant recurses too deeply")
	}
	if failure := syntax.Catch(f.runBlocks); failure != nil {
		if failure.Span.Lo == 0 {
			failure.Span = f.body.Def.Where()
		}
		panic(failure)
	}
}

func (f *frame) runBlocks() {
	for block := f.body.Blocks[0]; block != nil; block = f.next(block.End) {
		for _, stmt := range block.Stmts {
			switch s := stmt.(type) {
			case *mir.Assign:
				f.compute(f.place(s.Place), s.Value)
			case *mir.Call:
				f.callStmt(s)
			case *mir.Drop:
				f.drop(f.place(s.Place))
			}
		}
	}
}

// next returns the block that a terminator chooses, or nil if it returns.
func (f *frame) next(end mir.Terminator) *mir.Block {
	switch t := end.(type) {
	case *mir.Goto:
		return t.Target
	case *mir.Switch:
		value := f.bits(f.operand(t.Value))
		for _, branch := range t.Cases {
			if branch.Bits == value {
				return branch.Target
			}
		}
		return t.Otherwise
	case *mir.Unreachable:
		fail("a constant runs unreachable code")
	}
	return nil
}

func (f *frame) place(p *mir.Place) place {
	result := f.local(p.Local)
	for _, step := range p.Steps {
		switch step.Kind {
		case mir.Deref:
			result.address, result.metadata = f.pointer(result)
		case mir.Field:
			result = f.alignedField(result, step.Variant, step.Index)
		case mir.Index:
			result = result.element(f.int(f.local(mir.Local(step.Index))))
		case mir.Element:
			result = result.element(step.Index)
		case mir.ElementFromEnd:
			result = result.element(result.length() - step.Index)
		case mir.Subslice:
			result.address = result.element(step.Index).address
			result.metadata = word(result.length() - step.Index - step.Suffix)
		}
		result.Layout = f.layoutOf(step.Type)
	}
	return result
}

// operand returns a place that holds an operand's value, and that must not be written to.
func (f *frame) operand(operand mir.Operand) place {
	switch o := operand.(type) {
	case *mir.Place:
		return f.place(o)
	case *mir.Const:
		return f.constant(o.Value, f.args)
	}
	result := allocate(f.layoutOf(f.body.TypeOf(operand)))
	switch o := operand.(type) {
	case *mir.Scalar:
		f.setBits(result, o.Bits)
	case *mir.Bytes:
		f.setPointer(result, scalar{target: mono.Text(o.Data)}, word(len(o.Data)))
	case *mir.Promoted:
		f.setPointer(result, f.initialize(o.Body, f.args).address, scalar{})
	case *mir.StaticAddress:
		f.setPointer(result, scalar{target: o.Def}, scalar{})
	}
	return result
}

// call is a call whose operands are evaluated.
type call struct {
	*Evaluator
	callee *mono.Instance
	args   []place
	result place
	at     syntax.Span
}

func (f *frame) callStmt(s *mir.Call) {
	c := call{Evaluator: f.Evaluator, callee: f.function(f.operand(s.Callee)), result: f.place(s.Result), at: s.Span}
	if f.caller.Lo != 0 {
		c.at = f.caller
	}
	for _, arg := range s.Args {
		c.args = append(c.args, f.operand(arg))
	}
	c.perform()
}

// function returns what a function item or pointer stands for.
func (e *Evaluator) function(callee place) *mono.Instance {
	if callee.Type.Kind == types.FnDef {
		return e.program.Resolve(callee.Type.Def, callee.Type.Args)
	}
	instance, ok := e.load(callee.address, layout.Word).target.(*mono.Instance)
	if !ok {
		fail("a constant calls a pointer that is not a function's")
	}
	return instance
}

func (f *frame) drop(p place) {
	if glue := f.program.DropGlue(p.Type); glue != nil {
		call{Evaluator: f.Evaluator, callee: glue, args: []place{f.addressOf(p)}, result: f.unit()}.perform()
	}
}

func (e *Evaluator) unit() place { return place{Layout: e.program.Layouts.Of(types.Unit)} }

func (e *Evaluator) addressOf(p place) place {
	pointer := allocate(e.program.Layouts.Of(types.NewPtr(p.Type, true)))
	e.setPointer(pointer, p.address, p.metadata)
	return pointer
}

func (c call) perform() {
	switch lang := c.callee.Def.Lang; {
	case c.callee.Kind == mono.Intrinsic && c.intrinsic():
		return
	case strings.HasPrefix(lang, "panic") || lang == "begin_panic":
		syntax.Fail(c.at.CallSite(), "a constant panics")
	case c.callee.Kind == mono.Virtual:
		if c.args[0].Tail != nil {
			c.args[0] = c.addressOf(c.args[0])
		}
		// The method's first parameter is thin, so only the address is copied to it.
		_, vtable := c.pointer(c.args[0])
		c.callee = c.slot(vtable, c.callee.Slot).target.(*mono.Instance)
	}
	body := c.program.Body(c.callee)
	if body == nil {
		fail("a constant calls %v, which the interpreter does not have", c.callee.Def)
	}
	f := c.newFrame(body, c.callee.Args)
	if c.callee.TracksCaller {
		f.caller = c.at
	}
	for i, arg := range c.args {
		if arg.Tail != nil {
			f.locals[1+i] = arg
		} else {
			c.assign(f.local(mir.Local(1+i)), arg)
		}
	}
	f.run()
	c.assign(c.result, f.local(0))
}
