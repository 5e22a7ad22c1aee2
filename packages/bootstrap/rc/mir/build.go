// This file builds bodies, and answers simple questions about their parts.

package mir

import (
	"slices"

	"rc/defs"
	"rc/types"
)

// Place returns the whole of a local.
func (l Local) Place() *Place { return &Place{Local: l} }

// With returns the place one step further.
func (p *Place) With(step Step) *Place {
	return &Place{Local: p.Local, Steps: append(slices.Clip(p.Steps), step)}
}

// Field returns a field of type t.
func (p *Place) Field(variant, index int, t *types.Type) *Place {
	return p.With(Step{Kind: Field, Variant: variant, Index: index, Type: t})
}

// Deref returns the place of type t that p points to.
func (p *Place) Deref(t *types.Type) *Place { return p.With(Step{Kind: Deref, Type: t}) }

// Same reports whether two steps lead to the same part of a place.
func (s Step) Same(other Step) bool {
	s.Type = other.Type
	return s == other
}

// Same reports whether two places take the same steps from the same local.
func (p *Place) Same(other *Place) bool {
	return p.Local == other.Local && slices.EqualFunc(p.Steps, other.Steps, Step.Same)
}

// TypeOf returns the generic type of an operand.
func (b *Body) TypeOf(operand Operand) *types.Type {
	switch o := operand.(type) {
	case *Place:
		if len(o.Steps) == 0 {
			return b.Locals[o.Local]
		}
		return o.Steps[len(o.Steps)-1].Type
	case *Scalar:
		return o.Type
	case *Bytes:
		return o.Type
	case *ZeroSized:
		return o.Type
	case *Const:
		return o.Type
	case *Promoted:
		return o.Type
	}
	return operand.(*StaticAddress).Type
}

// Successors lists the targets of a block's terminator.
func (b *Block) Successors() []*Block {
	var targets []*Block
	b.edges(func(target **Block) { targets = append(targets, *target) })
	return targets
}

// edges visits the targets of a block's terminator by address, so that they can be changed.
func (b *Block) edges(visit func(**Block)) {
	switch end := b.End.(type) {
	case *Goto:
		visit(&end.Target)
	case *Switch:
		for i := range end.Cases {
			visit(&end.Cases[i].Target)
		}
		visit(&end.Otherwise)
	}
}

// Builder appends to the current block of a body.
type Builder struct {
	Body  *Body
	Block *Block
}

// NewBuilder begins a body at its entry.
func NewBuilder(def *defs.Def, result *types.Type, params ...*types.Type) *Builder {
	b := &Builder{Body: &Body{Def: def, Params: len(params), Locals: append([]*types.Type{result}, params...)}}
	b.Block = b.NewBlock()
	return b
}

// NewBlock adds a block, which traps until it is given another terminator.
func (b *Builder) NewBlock() *Block {
	block := &Block{Index: len(b.Body.Blocks), End: &Unreachable{}}
	b.Body.Blocks = append(b.Body.Blocks, block)
	return block
}

// Temp adds a local.
func (b *Builder) Temp(t *types.Type) *Place {
	b.Body.Locals = append(b.Body.Locals, t)
	return Local(len(b.Body.Locals) - 1).Place()
}

// Emit appends a statement.
func (b *Builder) Emit(stmt Stmt) { b.Block.Stmts = append(b.Block.Stmts, stmt) }

// Assign stores a value.
func (b *Builder) Assign(place *Place, value Rvalue) { b.Emit(&Assign{Place: place, Value: value}) }

// Compute stores a value in a new local.
func (b *Builder) Compute(t *types.Type, value Rvalue) *Place {
	temp := b.Temp(t)
	b.Assign(temp, value)
	return temp
}

// End ends the current block. Whatever is appended before another block is chosen is dead code, and is discarded.
func (b *Builder) End(end Terminator) {
	b.Block.End = end
	b.Block = &Block{}
}

// Goto ends the current block with a jump.
func (b *Builder) Goto(target *Block) { b.End(&Goto{Target: target}) }

// Enter jumps to a block and makes it the current one.
func (b *Builder) Enter(target *Block) {
	b.Block.End = &Goto{Target: target}
	b.Block = target
}

// If ends the current block with a branch on a bool.
func (b *Builder) If(cond Operand, yes, no *Block) {
	b.End(&Switch{Value: cond, Cases: []Case{{Target: no}}, Otherwise: yes})
}
