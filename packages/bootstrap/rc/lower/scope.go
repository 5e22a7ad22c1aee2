// This file keeps the stack of scopes, which says what is dropped when control leaves a part of the body.
// Which expressions are scopes must match rustc_hir_analysis/src/check/region.rs.

package lower

import (
	"slices"

	"rc/mir"
	"rc/thir"
)

// scope owns locals, and drops them in reverse order.
type scope struct {
	kind   scopeKind
	locals []mir.Local
}

type scopeKind uint8

const (
	forVariables   scopeKind = iota
	forTemporaries           // It may own variables, too.
	forOperands              // It owns the finished operands of a call or aggregate until all are evaluated.
)

func (b *builder) push(kind scopeKind) *scope {
	b.scopes = append(b.scopes, &scope{kind: kind})
	return b.innermost()
}

// pop leaves the innermost scope at its end. Operands are consumed there, so only a jump drops them.
func (b *builder) pop() {
	if s := b.innermost(); s.kind != forOperands {
		for _, local := range slices.Backward(s.locals) {
			b.Emit(b.dropOf(local.Place()))
		}
	}
	b.scopes = b.scopes[:len(b.scopes)-1]
}

func (b *builder) innermost() *scope { return b.scopes[len(b.scopes)-1] }

// temporaryScope returns the scope that owns the temporary of an expression, or the variables of a `super let`.
func (b *builder) temporaryScope(node any) *scope {
	if extended := b.extended[node]; extended != nil {
		return extended
	}
	depth := len(b.scopes) - 1
	for b.scopes[depth].kind != forTemporaries {
		depth--
	}
	return b.scopes[depth]
}

// terminating evaluates an expression, and then drops its temporaries.
func (b *builder) terminating(dest *mir.Place, e *thir.Expr) {
	b.push(forTemporaries)
	b.into(dest, e)
	b.pop()
}

// schedule makes a scope drop whatever a local holds when the scope is left.
func (b *builder) schedule(local *mir.Place, s *scope) {
	if !b.needsDrop(b.Body.TypeOf(local)) || slices.Contains(s.locals, local.Local) {
		return
	}
	if b.roots[local.Local] == nil {
		b.roots[local.Local] = &movePath{place: local}
	}
	s.locals = append(s.locals, local.Local)
}

// own schedules a local that has just been given its value.
func (b *builder) own(local *mir.Place, s *scope) {
	b.schedule(local, s)
	b.noteInitialized(local)
}

// temporary stores a value that is used as a place.
func (b *builder) temporary(e *thir.Expr) *mir.Place {
	if !b.needsDrop(e.Type) {
		return b.fresh(e)
	}
	// A guard is lowered once for each alternative of its pattern. All copies use the same locals.
	if b.temporaries[e] == nil {
		b.temporaries[e] = b.Temp(e.Type)
	}
	temp := b.temporaries[e]
	b.into(temp, e)
	b.own(temp, b.temporaryScope(e))
	return temp
}

// target is where a jump leads.
type target struct {
	block  *mir.Block
	depth  int        // How many scopes the jump stays inside.
	result *mir.Place // For the value of `break` or `return`.
}

// here returns a target inside all current scopes.
func (b *builder) here(block *mir.Block) target { return target{block: block, depth: len(b.scopes)} }

// exitStep identifies the block that drops a local and goes on to next. Jumps to one target share these blocks.
type exitStep struct {
	local mir.Local
	next  *mir.Block
}

// exit returns a block that leaves the scopes between here and a target, and continues there.
func (b *builder) exit(to target) *mir.Block {
	next := to.block
	for _, s := range b.scopes[to.depth:] {
		for _, local := range s.locals {
			step := exitStep{local, next}
			if b.exits[step] == nil {
				block := b.NewBlock()
				block.Stmts, block.End = []mir.Stmt{b.dropOf(local.Place())}, &mir.Goto{Target: next}
				b.exits[step] = block
			}
			next = b.exits[step]
		}
	}
	return next
}
