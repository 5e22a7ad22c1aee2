// This file lowers blocks, statements, conditions, loops and jumps.

package lower

import (
	"rc/mir"
	"rc/syntax"
	"rc/thir"
	"rc/types"
)

func (b *builder) block(dest *mir.Place, e *thir.Expr, k *thir.Block) {
	depth := len(b.scopes)
	if k.Label != nil {
		b.breaks[k.Label] = target{block: b.NewBlock(), depth: depth, result: dest}
	}
	for _, stmt := range k.Stmts {
		b.statement(stmt)
	}
	// From 2024 on, the temporaries of the tail are dropped before the block's variables.
	if k.Tail != nil && e.Edition() >= 2024 {
		b.terminating(dest, k.Tail)
	} else if k.Tail != nil {
		b.into(dest, k.Tail)
	}
	for len(b.scopes) > depth {
		b.pop()
	}
	if k.Label != nil {
		b.Enter(b.breaks[k.Label].block)
	}
}

// statement lowers a statement. A `let` opens a scope for the rest of the block.
func (b *builder) statement(stmt *thir.Stmt) {
	if stmt.Pat == nil {
		b.push(forTemporaries)
		if hasValue(stmt.Value.Type) {
			b.temporary(stmt.Value)
		} else {
			b.into(b.nowhere, stmt.Value)
		}
		b.pop()
		return
	}
	// The `else` runs after all temporaries of the initializer are dropped, even the extended ones.
	mismatch := b.here(b.NewBlock())
	if stmt.Else != nil {
		current := b.Block
		b.Block = mismatch.block
		b.terminating(b.nowhere, stmt.Else)
		b.Block = current
	}
	// The variables and temporaries of a `super let` are like temporaries of the whole block.
	if stmt.Super {
		b.let(stmt, b.temporaryScope(stmt), mismatch)
		return
	}
	variables := b.push(forVariables)
	b.push(forTemporaries)
	b.let(stmt, variables, mismatch)
	b.pop()
}

func (b *builder) let(stmt *thir.Stmt, variables *scope, mismatch target) {
	if stmt.Value == nil {
		b.declare(stmt.Pat, variables)
		return
	}
	if !stmt.Super || b.extended[stmt] != nil {
		b.extend(stmt, variables)
	}
	if variable := plainVariable(stmt.Pat); variable != nil {
		b.into(b.local(variable), stmt.Value)
		b.own(b.local(variable), variables)
		return
	}
	scrutinee := b.scrutinee(stmt.Value, stmt.Pat)
	b.destructure(scrutinee, stmt.Pat, variables, b.exit(mismatch))
}

func (b *builder) ifElse(dest *mir.Place, e *thir.Expr, k *thir.If) {
	// `if cfg!(…)` is common, and its dead branch would leave unused locals.
	if cond, ok := k.Cond.Kind.(*thir.Literal); ok {
		if !cond.Lit.Bits.IsZero() {
			b.terminating(dest, k.Then)
		} else if k.Else != nil {
			b.terminating(dest, k.Else)
		}
		return
	}
	otherwise, join := b.here(b.NewBlock()), b.NewBlock()
	// From 2024 on, the temporaries of `if let` are dropped before the `else`.
	if e.Edition() >= 2024 {
		b.push(forTemporaries)
	} else {
		b.push(forVariables)
	}
	b.condition(k.Cond, otherwise)
	b.terminating(dest, k.Then)
	b.pop()
	b.Goto(join)
	b.Block = otherwise.block
	if k.Else != nil {
		b.terminating(dest, k.Else)
	}
	b.Enter(join)
}

// condition continues if e is true, and otherwise jumps. The innermost scope gets the variables of each `let`.
// Every other operand of `&&` and `||` drops its temporaries at once.
func (b *builder) condition(e *thir.Expr, otherwise target) {
	binary, _ := e.Kind.(*thir.Binary)
	let, _ := e.Kind.(*thir.Let)
	not, _ := e.Kind.(*thir.Unary)
	switch {
	case let != nil:
		scrutinee := b.scrutinee(let.Value, let.Pat)
		b.destructure(scrutinee, let.Pat, b.innermost(), b.exit(otherwise))
	case not != nil:
		holds := b.NewBlock()
		b.condition(not.Operand, b.here(holds))
		b.jump(otherwise, nil)
		b.Block = holds
	case binary != nil && binary.Op == syntax.And:
		b.condition(binary.Left, otherwise)
		b.condition(binary.Right, otherwise)
	case binary != nil && binary.Op == syntax.Or:
		holds, right := b.NewBlock(), b.NewBlock()
		b.condition(binary.Left, b.here(right))
		b.Goto(holds)
		b.Block = right
		b.condition(binary.Right, otherwise)
		b.Enter(holds)
	default:
		b.push(forTemporaries)
		value := b.pending(e, true)
		b.pop()
		if known, ok := value.(*mir.Scalar); !ok {
			b.require(value, b.exit(otherwise))
		} else if known.Bits.IsZero() {
			b.jump(otherwise, nil)
		}
	}
}

// truthValue returns the value of a lazy operator.
func (b *builder) truthValue(e *thir.Expr) *mir.Place {
	value, join := b.Compute(types.BoolType, falseValue), b.NewBlock()
	b.condition(e, b.here(join))
	b.Assign(value, trueValue)
	b.Enter(join)
	return value
}

func (b *builder) loop(dest *mir.Place, k *thir.Loop) {
	head, end := b.NewBlock(), b.NewBlock()
	if k.Label != nil {
		b.continues[k.Label] = b.here(head)
		b.breaks[k.Label] = target{block: end, depth: len(b.scopes), result: dest}
	}
	b.Enter(head)
	b.terminating(b.nowhere, k.Body)
	b.Goto(head)
	b.Block = end
}

// jump leaves for a target, with a value if it is not nil.
func (b *builder) jump(to target, value *thir.Expr) {
	if value != nil {
		b.into(to.result, value)
	}
	b.Goto(b.exit(to))
}
