// The syntax tree of expressions and statements.

package syntax

// Expr is a pointer to one of the types named …Expr, to a Block or to a MacroCall.
type Expr = Node

// Stmt is a *LetStmt, *ExprStmt or *Item.
type Stmt = Node

// Op is a unary or binary operator.
type Op uint8

// The operators. And and Or are the lazy ones.
const (
	Add Op = iota
	Sub
	Mul
	Div
	Rem
	BitAnd
	BitOr
	BitXor
	Shl
	Shr
	Eq
	Ne
	Lt
	Le
	Gt
	Ge
	And
	Or
	Neg
	Not
	Deref
)

var opTexts = [...]string{
	"+", "-", "*", "/", "%", "&", "|", "^", "<<", ">>", "==", "!=", "<", "<=", ">", ">=", "&&", "||", "-", "!", "*",
}

func (op Op) String() string { return opTexts[op] }

// LitKind classifies a literal.
type LitKind uint8

// The kinds of literals.
const (
	BoolLit LitKind = iota
	IntLit
	FloatLit
	CharLit
	ByteLit
	StrLit
	ByteStrLit
	CStrLit
)

// LitExpr is a decoded literal.
type LitExpr struct {
	Span
	Kind   LitKind
	Bits   Uint128 // Of a bool, integer, character or byte.
	Text   string  // A string's bytes without any final NUL, or a float's digits.
	Suffix string
}

// Block is `{ stmts; tail }`.
type Block struct {
	Span
	Label  *Ident
	Unsafe bool
	Stmts  []Stmt
	Tail   Expr
}

// LetStmt is `let pat: type = init else { … };`.
type LetStmt struct {
	Span
	Attrs Attrs
	Super bool
	Pat   Pat
	Type  Type
	Init  Expr
	Else  *Block
}

// ExprStmt is an expression as a statement.
type ExprStmt struct {
	Span
	Expr      Expr
	Semicolon bool
}

// PathExpr is a variable, constant, function or constructor.
type PathExpr struct {
	Span
	Path *Path
}

// ParenExpr is `(e)`.
type ParenExpr struct {
	Span
	Expr Expr
}

// UnderscoreExpr is `_` on the left of an assignment, or as an inferred length.
type UnderscoreExpr struct{ Span }

// UnaryExpr is `-e`, `!e` or `*e`.
type UnaryExpr struct {
	Span
	Op      Op
	Operand Expr
}

// BinaryExpr is `left op right`.
type BinaryExpr struct {
	Span
	Op          Op
	Left, Right Expr
}

// AssignExpr is `left = right`, which may destructure.
type AssignExpr struct {
	Span
	Left, Right Expr
}

// AssignOpExpr is `left op= right`.
type AssignOpExpr struct {
	Span
	Op          Op
	Left, Right Expr
}

// BorrowExpr is `&e`, `&mut e`, `&raw const e` or `&raw mut e`.
type BorrowExpr struct {
	Span
	Raw, Mutable bool
	Operand      Expr
}

// CastExpr is `e as T`.
type CastExpr struct {
	Span
	Operand Expr
	Type    Type
}

// CallExpr is `callee(args)`.
type CallExpr struct {
	Span
	Callee Expr
	Args   []Expr
}

// MethodCallExpr is `receiver.method(args)`.
type MethodCallExpr struct {
	Span
	Receiver Expr
	Method   Segment
	Args     []Expr
}

// FieldExpr is `base.name`.
type FieldExpr struct {
	Span
	Base Expr
	Name Ident
}

// IndexExpr is `base[index]`.
type IndexExpr struct {
	Span
	Base, Index Expr
	Brackets    Span
}

// RangeExpr is `lo..hi`. A missing end is nil.
type RangeExpr struct {
	Span
	Lo, Hi    Expr
	Inclusive bool
}

// TupleExpr is `(a, b)`.
type TupleExpr struct {
	Span
	Elems []Expr
}

// ArrayExpr is `[a, b]`.
type ArrayExpr struct {
	Span
	Elems []Expr
}

// RepeatExpr is `[elem; len]`.
type RepeatExpr struct {
	Span
	Elem Expr
	Len  *AnonConst
}

// StructExpr is `Path { a: b, ..base }`.
type StructExpr struct {
	Span
	Path   *Path
	Fields []*ExprField
	Base   Expr
	Rest   bool // `..` without a base.
}

// ExprField is a field of a StructExpr. The parser spells out the shorthand.
type ExprField struct {
	Attrs Attrs
	Name  Ident
	Value Expr
}

// LetExpr is `let pat = value` in a condition or guard.
type LetExpr struct {
	Span
	Pat   Pat
	Value Expr
}

// IfExpr is `if cond { … } else …`.
type IfExpr struct {
	Span
	Cond Expr
	Then *Block
	Else Expr
}

// MatchExpr is `match value { arms }`.
type MatchExpr struct {
	Span
	Value Expr
	Arms  []*Arm
}

// Arm is `pat if guard => body`.
type Arm struct {
	Span
	Attrs       Attrs
	Pat         Pat
	Guard, Body Expr
}

// LoopExpr is `loop { … }`.
type LoopExpr struct {
	Span
	Label *Ident
	Body  *Block
}

// WhileExpr is `while cond { … }`.
type WhileExpr struct {
	Span
	Label *Ident
	Cond  Expr
	Body  *Block
}

// ForExpr is `for pat in iter { … }`.
type ForExpr struct {
	Span
	Label *Ident
	Pat   Pat
	Iter  Expr
	Body  *Block
}

// BreakExpr is `break 'label value`.
type BreakExpr struct {
	Span
	Label *Ident
	Value Expr
}

// ContinueExpr is `continue 'label`.
type ContinueExpr struct {
	Span
	Label *Ident
}

// ReturnExpr is `return value`.
type ReturnExpr struct {
	Span
	Value Expr
}

// TryExpr is `e?`.
type TryExpr struct {
	Span
	Operand Expr
}

// TryBlockExpr is `try { … }`.
type TryBlockExpr struct {
	Span
	Type Type // Of `try bikeshed T { … }`.
	Body *Block
}

// YeetExpr is `do yeet value`.
type YeetExpr struct {
	Span
	Value Expr
}

// ClosureExpr is a closure.
type ClosureExpr struct {
	Span
	Move   bool
	Params []*Param
	Result Type
	Body   Expr
}

// ConstBlockExpr is `const { … }`.
type ConstBlockExpr struct {
	Span
	Body *Block
}

// OffsetOfExpr is what `offset_of!` expands to.
type OffsetOfExpr struct {
	Span
	Type   Type
	Fields []Ident
}

// UnsupportedExpr stands for inline assembly, `async` and the like. A body that has one does not compile.
type UnsupportedExpr struct {
	Span
	What string
}
