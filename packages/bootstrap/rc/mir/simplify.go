// This file tidies the graph of a body.

package mir

import "slices"

// Simplify removes empty and unreachable blocks, joins straight runs, and sorts the rest in reverse postorder.
func (b *Body) Simplify() {
	for _, block := range b.Blocks {
		block.edges(func(target **Block) { *target = b.skipEmpty(*target) })
	}
	b.sort()
	predecessors := make([]int, len(b.Blocks))
	predecessors[0] = 1
	for _, block := range b.Blocks {
		block.edges(func(target **Block) { predecessors[(*target).Index]++ })
	}
	for _, block := range b.Blocks {
		for {
			jump, ok := block.End.(*Goto)
			if !ok || predecessors[jump.Target.Index] > 1 {
				break
			}
			block.Stmts = append(block.Stmts, jump.Target.Stmts...)
			block.End, jump.Target.End = jump.Target.End, nil
		}
	}
	b.sort()
}

// skipEmpty follows blocks that only jump. The number of jumps is limited because of `loop {}`.
func (b *Body) skipEmpty(block *Block) *Block {
	for range b.Blocks {
		jump, ok := block.End.(*Goto)
		if !ok || len(block.Stmts) > 0 {
			break
		}
		block = jump.Target
	}
	return block
}

// sort keeps the reachable blocks, in reverse postorder.
func (b *Body) sort() {
	seen := make([]bool, len(b.Blocks))
	var order []*Block
	var visit func(**Block)
	visit = func(target **Block) {
		if block := *target; !seen[block.Index] {
			seen[block.Index] = true
			block.edges(visit)
			order = append(order, block)
		}
	}
	visit(&b.Blocks[0])
	slices.Reverse(order)
	for i, block := range order {
		block.Index = i
	}
	b.Blocks = order
}
