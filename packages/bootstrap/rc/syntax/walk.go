// Visiting the children of any node.

package syntax

// Visitor is called for a node, and returns it. For an expression, pattern or type it may return a replacement.
type Visitor func(Node) Node

// Walk calls enter for a node and then, if that returns true, walks its children.
func Walk(node Node, enter func(Node) bool) {
	var visitor Visitor
	visitor = func(node Node) Node {
		if enter(node) {
			visitor.Children(node)
		}
		return node
	}
	visitor.slot(&node)
}

// Children visits the direct children of a node. It leaves out attributes, visibilities, imports and macros' paths.
// Each of the functions below handles one group of nodes, and passes any other node to the next.
func (f Visitor) Children(node Node) { f.operatorChildren(node) }

// Generics visits an item's parameters and where-clauses.
func (f Visitor) Generics(generics *Generics) {
	visit(f, generics.Params...)
	visit(f, generics.Where...)
}

// slot visits an optional child, and stores its replacement.
func (f Visitor) slot(node *Node) {
	if *node != nil {
		*node = f(*node)
	}
}

func (f Visitor) slots(nodes []Node) {
	for i := range nodes {
		f.slot(&nodes[i])
	}
}

// visit visits children that cannot be replaced.
func visit[T any, P interface {
	*T
	Node
}](f Visitor, nodes ...P) {
	for _, node := range nodes {
		if node != nil {
			f(node)
		}
	}
}

func (f Visitor) params(params []*Param) {
	for _, param := range params {
		f.slot(&param.Pat)
		f.slot(&param.Type)
	}
}

func (f Visitor) args(args *GenericArgs) {
	if args == nil {
		return
	}
	f.slots(args.Args)
	for _, constraint := range args.Constraints {
		f.args(constraint.Args)
		f.slot(&constraint.Equals)
		visit(f, constraint.Bounds...)
	}
}

func (f Visitor) operatorChildren(node Node) {
	switch n := node.(type) {
	case *Path:
		f.slot(&n.Self)
		for i := range n.Segments {
			f.args(n.Segments[i].Args)
		}
	case *PathExpr:
		visit(f, n.Path)
	case *ParenExpr:
		f.slot(&n.Expr)
	case *UnaryExpr:
		f.slot(&n.Operand)
	case *BinaryExpr:
		f.slot(&n.Left)
		f.slot(&n.Right)
	case *AssignExpr:
		f.slot(&n.Left)
		f.slot(&n.Right)
	case *AssignOpExpr:
		f.slot(&n.Left)
		f.slot(&n.Right)
	case *BorrowExpr:
		f.slot(&n.Operand)
	case *CastExpr:
		f.slot(&n.Operand)
		f.slot(&n.Type)
	case *CallExpr:
		f.slot(&n.Callee)
		f.slots(n.Args)
	case *MethodCallExpr:
		f.slot(&n.Receiver)
		f.args(n.Method.Args)
		f.slots(n.Args)
	case *FieldExpr:
		f.slot(&n.Base)
	case *IndexExpr:
		f.slot(&n.Base)
		f.slot(&n.Index)
	case *RangeExpr:
		f.slot(&n.Lo)
		f.slot(&n.Hi)
	case *TupleExpr:
		f.slots(n.Elems)
	case *ArrayExpr:
		f.slots(n.Elems)
	case *RepeatExpr:
		f.slot(&n.Elem)
		visit(f, n.Len)
	case *StructExpr:
		visit(f, n.Path)
		for _, field := range n.Fields {
			f.slot(&field.Value)
		}
		f.slot(&n.Base)
	default:
		f.typeChildren(node)
	}
}

func (f Visitor) typeChildren(node Node) {
	switch n := node.(type) {
	case *PathType:
		visit(f, n.Path)
	case *RefType:
		visit(f, n.Lifetime)
		f.slot(&n.Elem)
	case *PtrType:
		f.slot(&n.Elem)
	case *SliceType:
		f.slot(&n.Elem)
	case *ArrayType:
		f.slot(&n.Elem)
		visit(f, n.Len)
	case *TupleType:
		f.slots(n.Elems)
	case *FnType:
		visit(f, n.Binder...)
		f.params(n.Params)
		f.slot(&n.Result)
	case *DynType:
		visit(f, n.Bounds...)
	case *ImplType:
		visit(f, n.Bounds...)
		f.slot(&n.Output)
	case *PatternType:
		f.slot(&n.Base)
		for _, valid := range n.Ranges {
			visit(f, valid.Lo, valid.Hi)
		}
	case *AnonConst:
		f.slot(&n.Value)
	case *Bound:
		visit(f, n.Lifetime)
		visit(f, n.Binder...)
		visit(f, n.Trait)
	case *GenericParam:
		visit(f, n.Bounds...)
		f.slot(&n.Type)
		f.slot(&n.Default)
	case *WhereClause:
		visit(f, n.Binder...)
		f.slot(&n.Subject)
		visit(f, n.Bounds...)
	default:
		f.controlChildren(node)
	}
}

func (f Visitor) controlChildren(node Node) {
	switch n := node.(type) {
	case *Block:
		f.slots(n.Stmts)
		f.slot(&n.Tail)
	case *LetStmt:
		f.slot(&n.Pat)
		f.slot(&n.Type)
		f.slot(&n.Init)
		visit(f, n.Else)
	case *ExprStmt:
		f.slot(&n.Expr)
	case *LetExpr:
		f.slot(&n.Pat)
		f.slot(&n.Value)
	case *IfExpr:
		f.slot(&n.Cond)
		visit(f, n.Then)
		f.slot(&n.Else)
	case *MatchExpr:
		f.slot(&n.Value)
		visit(f, n.Arms...)
	case *Arm:
		f.slot(&n.Pat)
		f.slot(&n.Guard)
		f.slot(&n.Body)
	case *LoopExpr:
		visit(f, n.Body)
	case *WhileExpr:
		f.slot(&n.Cond)
		visit(f, n.Body)
	case *ForExpr:
		f.slot(&n.Pat)
		f.slot(&n.Iter)
		visit(f, n.Body)
	case *BreakExpr:
		f.slot(&n.Value)
	case *ReturnExpr:
		f.slot(&n.Value)
	case *TryExpr:
		f.slot(&n.Operand)
	case *TryBlockExpr:
		f.slot(&n.Type)
		visit(f, n.Body)
	case *YeetExpr:
		f.slot(&n.Value)
	case *ClosureExpr:
		f.params(n.Params)
		f.slot(&n.Result)
		f.slot(&n.Body)
	case *ConstBlockExpr:
		visit(f, n.Body)
	case *OffsetOfExpr:
		f.slot(&n.Type)
	default:
		f.patChildren(node)
	}
}

func (f Visitor) patChildren(node Node) {
	switch n := node.(type) {
	case *IdentPat:
		f.slot(&n.Sub)
	case *LitPat:
		f.slot(&n.Value)
	case *RangePat:
		f.slot(&n.Lo)
		f.slot(&n.Hi)
	case *PathPat:
		visit(f, n.Path)
	case *TuplePat:
		f.slots(n.Elems)
	case *TupleStructPat:
		visit(f, n.Path)
		f.slots(n.Elems)
	case *StructPat:
		visit(f, n.Path)
		for _, field := range n.Fields {
			f.slot(&field.Pat)
		}
	case *SlicePat:
		f.slots(n.Elems)
	case *RefPat:
		f.slot(&n.Sub)
	case *BoxPat:
		f.slot(&n.Sub)
	case *OrPat:
		f.slots(n.Alternatives)
	default:
		f.itemChildren(node)
	}
}

func (f Visitor) itemChildren(node Node) {
	switch n := node.(type) {
	case *Item:
		f.Generics(&n.Generics)
		f.kindChildren(n.Kind)
	case *Variant:
		visit(f, n.Fields...)
		visit(f, n.Discriminant)
	case *Field:
		f.slot(&n.Type)
		visit(f, n.Default)
	}
}

func (f Visitor) kindChildren(kind ItemKind) {
	switch n := kind.(type) {
	case *ModItem:
		visit(f, n.Items...)
	case *ForeignItem:
		visit(f, n.Items...)
	case *FnItem:
		f.params(n.Params)
		f.slot(&n.Result)
		visit(f, n.Body)
	case *ConstItem:
		f.slot(&n.Type)
		f.slot(&n.Value)
	case *StaticItem:
		f.slot(&n.Type)
		f.slot(&n.Value)
	case *TypeItem:
		visit(f, n.Bounds...)
		f.slot(&n.Type)
	case *StructItem:
		visit(f, n.Fields...)
	case *EnumItem:
		visit(f, n.Variants...)
	case *TraitItem:
		visit(f, n.Bounds...)
		visit(f, n.Items...)
	case *ImplItem:
		visit(f, n.Trait)
		f.slot(&n.Self)
		visit(f, n.Items...)
	}
}
