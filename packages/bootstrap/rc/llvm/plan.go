// The order of a body's blocks, and the locals that need no stack slot. All instances of a body share this analysis.

package llvm

import (
	"slices"

	"rc/mir"
)

// plan is what the generator must know of a body before it writes it.
type plan struct {
	order []*mir.Block // In reverse postorder: a block comes after all that lead to it, apart from loops.
	// needsSlot is false for a local that is assigned once, as a whole, before all its uses, and is never borrowed.
	needsSlot  []bool
	startsLoop []bool // By a block's Index: a later block, or the block itself, jumps to it.
}

// planner numbers blocks by their place in the order, from 1.
type planner struct {
	plan
	number     []int // By a block's Index.
	dominator  []int // By a block's number: its immediate dominator.
	assignedIn []int // By local: the block that assigns it, or 0.
	current    int
}

func makePlan(body *mir.Body) *plan {
	p := &planner{number: make([]int, len(body.Blocks)), assignedIn: make([]int, len(body.Locals))}
	p.needsSlot, p.startsLoop = make([]bool, len(body.Locals)), make([]bool, len(body.Blocks))
	p.visit(body.Blocks[0])
	slices.Reverse(p.order)
	for i, block := range p.order {
		p.number[block.Index] = i + 1
	}
	p.findDominators()
	for param := range body.Params {
		p.assignedIn[param+1] = 1
	}
	for i, block := range p.order {
		p.current = i + 1
		p.block(block)
	}
	return &plan{p.order, p.needsSlot, p.startsLoop}
}

func (p *planner) visit(block *mir.Block) {
	if p.number[block.Index] == 0 {
		p.number[block.Index] = -1
		for _, next := range slices.Backward(block.Successors()) {
			p.visit(next)
		}
		p.order = append(p.order, block)
	}
}

// findDominators needs one pass, because each loop in Rust has a single entry: edges that lead back change nothing.
func (p *planner) findDominators() {
	p.dominator = make([]int, len(p.order)+1)
	for i, block := range p.order {
		for _, next := range block.Successors() {
			if from, to := i+1, p.number[next.Index]; to > from && p.dominator[to] == 0 {
				p.dominator[to] = from
			} else if to > from {
				p.dominator[to] = p.commonDominator(p.dominator[to], from)
			} else {
				p.startsLoop[next.Index] = true
			}
		}
	}
}

func (p *planner) commonDominator(a, b int) int {
	for a != b {
		a, b = min(a, b), p.dominator[max(a, b)]
	}
	return a
}

func (p *planner) block(block *mir.Block) {
	for _, stmt := range block.Stmts {
		switch stmt := stmt.(type) {
		case *mir.Assign:
			p.rvalue(stmt.Value)
			p.assign(stmt.Place)
		case *mir.Call:
			p.read(stmt.Callee)
			p.read(stmt.Args...)
			p.assign(stmt.Result)
		case *mir.Drop: // If nothing else knows the local's address, dropping a copy has the same effect.
			p.read(stmt.Place)
		}
	}
	switch end := block.End.(type) {
	case *mir.Switch:
		p.read(end.Value)
	case *mir.Return:
		p.readLocal(0)
	}
}

func (p *planner) rvalue(rvalue mir.Rvalue) {
	switch r := rvalue.(type) {
	case *mir.Address:
		p.borrow(r.Place)
	case *mir.Unary:
		p.read(r.Operand)
	case *mir.Binary:
		p.read(r.Left, r.Right)
	case *mir.Cast:
		p.read(r.Operand)
	case *mir.Aggregate:
		p.read(r.Fields...)
	case *mir.Repeat:
		p.read(r.Elem)
	case *mir.Len:
		p.read(r.Place)
	case *mir.VariantOf:
		p.read(r.Place)
	case *mir.Discriminant:
		p.read(r.Place)
	default:
		p.read(r)
	}
}

func (p *planner) read(operands ...mir.Operand) {
	for _, operand := range operands {
		if place, ok := operand.(*mir.Place); ok {
			p.readLocal(place.Local)
			for _, step := range place.Steps {
				if step.Kind == mir.Index {
					p.readLocal(mir.Local(step.Index))
				}
			}
		}
	}
}

func (p *planner) readLocal(local mir.Local) {
	if block := p.assignedIn[local]; !p.needsSlot[local] && block != 1 {
		p.needsSlot[local] = block == 0 || p.commonDominator(block, p.current) != block
	}
}

func (p *planner) assign(place *mir.Place) {
	if len(place.Steps) == 0 && p.assignedIn[place.Local] == 0 {
		p.assignedIn[place.Local] = p.current
	} else {
		p.borrow(place)
	}
}

func (p *planner) borrow(place *mir.Place) {
	if !slices.ContainsFunc(place.Steps, func(step mir.Step) bool { return step.Kind == mir.Deref }) {
		p.needsSlot[place.Local] = true
	}
	p.read(place)
}
