// Package thir holds the typed tree of a body, which has the shape of rustc's THIR so that the two can be compared.
//
// Everything implicit is spelled out: coercions, autoderef and autoref are nodes, and methods and overloaded
// operators are calls. `for`, `while`, `?`, `try`, ranges and destructuring assignments are desugared as in rustc.
// Types are normalized and have no inference variables.
package thir

import (
	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// Body is the code of a function, constant, static, closure or const block.
type Body struct {
	Def      *defs.Def
	Params   []*Pat // A closure's do not include the closure itself.
	Value    *Expr
	Result   *types.Type
	Nested   []*Body                   // Of an item: all its closures and const blocks, inner ones first.
	Hidden   map[*defs.Def]*types.Type // Of an item: the opaque types that it defines.
	Move     bool                      // Of a closure, like the following fields.
	Kind     types.ClosureKind         // Set by package check if one is expected, otherwise by package capture.
	Captures []Capture                 // Set by package capture.
}

// Variable is a local variable. A closure's body names the variables around it directly.
type Variable struct {
	Name  syntax.Ident
	Type  *types.Type
	Owner *defs.Def // The body that declares it.
}

// Mode is how a binding or capture takes its place.
type Mode uint8

// The modes.
const (
	ByValue Mode = iota
	ByRef
	ByMutRef
)

// Capture is one field of a closure.
type Capture struct {
	Place *Expr // Field and Deref nodes around a Var.
	Mode  Mode
}

// Expr is an expression with its type.
type Expr struct {
	syntax.Span
	Type     *types.Type
	Kind     ExprKind
	Implicit bool // An adjustment of its operand, which the rules for temporaries look through.
}

// ExprKind is a pointer to one of the expression types in this file.
type ExprKind any

// Literal is a literal.
type Literal struct {
	Lit     *syntax.LitExpr
	Negated bool
}

// FnItem is the value of the expression's type, a FnDef.
type FnItem struct{}

// Const is a named constant or a field's default (an Unevaluated), or a const parameter.
type Const struct{ Value *types.Type }

// ConstBlock is `const { … }`.
type ConstBlock struct{ Body *Body }

// Static is the place of a static.
type Static struct{ Def *defs.Def }

// Var is the place of a variable.
type Var struct{ Variable *Variable }

// Field is a field of a struct, union or tuple.
type Field struct {
	Base  *Expr
	Index int
}

// Index is an element of an array or slice.
type Index struct{ Base, Index *Expr }

// Deref is what a reference, raw pointer or Box points to.
type Deref struct{ Operand *Expr }

// Borrow takes the address of a place, or of a temporary that holds a value.
type Borrow struct {
	Raw, Mutable bool
	Operand      *Expr
}

// Unary is the built-in Neg or Not.
type Unary struct {
	Op      syntax.Op
	Operand *Expr
}

// Binary is a built-in operator on scalars, or a lazy And or Or.
type Binary struct {
	Op          syntax.Op
	Left, Right *Expr
}

// Assign is `left = right`.
type Assign struct{ Left, Right *Expr }

// AssignOp is the built-in `left op= right`.
type AssignOp struct {
	Op          syntax.Op
	Left, Right *Expr
}

// Cast is `as` between numbers, pointers and enums, or one that only coerces its operand.
type Cast struct{ Operand *Expr }

// Coercion is an implicit conversion that Borrow and Deref cannot express.
type Coercion uint8

// The coercions.
const (
	NeverToAny Coercion = iota
	Unsize
	ReifyFnPointer
	ClosureFnPointer
	UnsafeFnPointer
	MutToConstPointer
	ArrayToPointer
)

// Coerce converts its operand to the expression's type.
type Coerce struct {
	Coercion Coercion
	Operand  *Expr
}

// Call calls a FnDef or FnPtr. The methods of the Fn traits take their arguments as one tuple.
type Call struct {
	Callee   *Expr
	Args     []*Expr
	Operator bool // An overloaded operator, dereference or index.
}

// ClosureCall calls a closure whose kind is not yet known, with a tuple. Package capture makes it a Call.
type ClosureCall struct {
	Callee *Expr
	Args   *Expr
}

// Tuple is `(a, b)`.
type Tuple struct{ Elems []*Expr }

// Array is `[a, b]`.
type Array struct{ Elems []*Expr }

// Repeat is `[elem; N]`; the length is in the expression's type.
type Repeat struct{ Elem *Expr }

// Adt builds a struct, union or variant, also by a direct call of its constructor.
type Adt struct {
	Variant int
	Fields  []FieldInit // In the order of evaluation.
	Base    *Expr
}

// FieldInit is one field of an Adt.
type FieldInit struct {
	Index int
	Value *Expr
}

// Closure builds a closure from its captures.
type Closure struct{ Body *Body }

// Label identifies a loop or block, by its address.
type Label struct{ Name string }

// Block is `{ stmts; tail }`. The edition of its span decides when the tail's temporaries are dropped.
type Block struct {
	Label *Label
	Stmts []*Stmt
	Tail  *Expr
}

// Stmt is `let pat = value else …;`, or `value;` if Pat is nil.
type Stmt struct {
	syntax.Span
	Super       bool
	Pat         *Pat
	Value, Else *Expr
}

// DropTemps drops its operand's temporaries at once, as around the desugared `for`.
type DropTemps struct{ Operand *Expr }

// Let is `let pat = value` in a condition or guard.
type Let struct {
	Pat   *Pat
	Value *Expr
}

// If is `if cond { … } else …`.
type If struct{ Cond, Then, Else *Expr }

// Match is `match value { arms }`.
type Match struct {
	Value *Expr
	Arms  []*Arm
}

// Arm is `pat if guard => body`.
type Arm struct {
	Pat         *Pat
	Guard, Body *Expr
}

// Loop is `loop { … }`.
type Loop struct {
	Label *Label
	Body  *Expr
}

// Break leaves a loop or block.
type Break struct {
	Label *Label
	Value *Expr
}

// Continue begins a loop's next round.
type Continue struct{ Label *Label }

// Return leaves the body.
type Return struct{ Value *Expr }
