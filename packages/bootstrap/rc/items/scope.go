// Written types and constants.

package items

import (
	"unicode"

	"rc/defs"
	"rc/syntax"
	"rc/types"
)

// Scope reads the types that are written in one definition.
type Scope struct {
	table       *Table
	owner       *defs.Def
	fresh       func() *types.Type
	sawLifetime bool // It has read a lifetime other than 'static.
}

// Scope returns a reader for the types in owner. In a body, fresh makes the variable for a type that is left out.
// In a signature it is nil.
func (t *Table) Scope(owner *defs.Def, fresh func() *types.Type) *Scope {
	return &Scope{table: t, owner: owner, fresh: fresh}
}

func (s *Scope) infer(at syntax.Node) *types.Type {
	if s.fresh == nil {
		syntax.Fail(at, "a type is left out in a signature")
	}
	return s.fresh()
}

func (s *Scope) noteLifetime(lifetime *syntax.Lifetime) {
	s.sawLifetime = s.sawLifetime || lifetime == nil || lifetime.Name != "'static"
}

func (s *Scope) resolve(path *syntax.Path) defs.Res { return s.table.Names.Path(s.owner, path) }

// Type reads a type.
func (s *Scope) Type(written syntax.Type) *types.Type {
	switch written := written.(type) {
	case *syntax.PathType:
		return s.path(written.Path, len(written.Path.Segments), false)
	case *syntax.RefType:
		s.noteLifetime(written.Lifetime)
		return types.NewRef(s.Type(written.Elem), written.Mutable)
	case *syntax.PtrType:
		return types.NewPtr(s.Type(written.Elem), written.Mutable)
	case *syntax.SliceType:
		return types.NewSlice(s.Type(written.Elem))
	case *syntax.ArrayType:
		return types.NewArray(s.Type(written.Elem), s.Const(written.Len, types.Usize))
	case *syntax.TupleType:
		var elems types.Args
		for _, elem := range written.Elems {
			elems = append(elems, s.Type(elem))
		}
		return types.NewTuple(elems...)
	case *syntax.FnType:
		return s.fnPointer(written)
	case *syntax.DynType:
		return s.object(written.Bounds)
	case *syntax.ImplType:
		return s.table.TypeOf(s.table.Names.DefOf(written))
	case *syntax.NeverType:
		return types.NeverType
	case *syntax.InferType:
		return s.infer(written)
	case *syntax.PatternType:
		return s.patternType(written)
	}
	syntax.Fail(written, "this kind of type is not supported")
	return nil
}

func (s *Scope) fnPointer(written *syntax.FnType) *types.Type {
	pointer := types.Type{Kind: types.FnPtr, Unsafe: written.Unsafe, Variadic: written.Variadic}
	if written.ABI != "Rust" {
		pointer.Name = written.ABI
	}
	args := make(types.Args, 0, 8)
	for _, param := range written.Params {
		args = append(args, s.Type(param.Type))
	}
	if written.Result == nil {
		return pointer.WithArgs(append(args, types.Unit))
	}
	return pointer.WithArgs(append(args, s.Type(written.Result)))
}

func (s *Scope) patternType(written *syntax.PatternType) *types.Type {
	base := s.Type(written.Base)
	args := types.Args{base}
	for _, valid := range written.Ranges {
		if !base.IsInteger() && base != types.CharType {
			syntax.Fail(written, "a range of `%s` is not supported", base)
		}
		lo, hi := limits(base)
		if valid.Lo != nil {
			lo = s.Const(valid.Lo, base)
		}
		if valid.Hi != nil {
			if hi = s.Const(valid.Hi, base); !valid.Inclusive {
				hi = hi.Plus(-1)
			}
		}
		args = append(args, lo, hi)
	}
	return types.Intern(types.Type{Kind: types.Pattern, Args: args})
}

// limits returns the least and greatest value of an integer type or of char.
func limits(t *types.Type) (lo, hi *types.Type) {
	lo = types.NewValue(t, syntax.Uint128{})
	switch t.Kind {
	case types.Char:
		return lo, lo.Plus(unicode.MaxRune)
	case types.Int:
		lo = types.NewValue(t, syntax.Uint128{Lo: 1}.Shl(uint(t.Width()-1)))
	}
	return lo, lo.Plus(-1)
}

// Const reads a constant argument of the given type.
func (s *Scope) Const(written syntax.GenericArg, of *types.Type) *types.Type {
	switch written := written.(type) {
	case *syntax.InferType:
		return s.infer(written)
	case *syntax.PathType:
		switch def := s.resolve(written.Path).Def; {
		case def != nil && def.Kind == defs.ConstParam:
			return s.table.Param(def)
		case def != nil && def.Kind == defs.Const:
			return types.NewUnevaluated(def, nil)
		}
	case *syntax.AnonConst:
		def := s.table.Names.DefOf(written)
		s.table.constTypes[def] = of
		if simple := s.simpleConst(written.Value, of); simple != nil {
			return simple
		}
		// Its value cannot depend on a parameter, so it takes no arguments.
		return types.NewUnevaluated(def, nil)
	}
	syntax.Fail(written, "expected a constant")
	return nil
}

// simpleConst reads `_`, a parameter or a literal, and returns nil for what needs the interpreter.
func (s *Scope) simpleConst(value syntax.Expr, of *types.Type) *types.Type {
	switch value := value.(type) {
	case *syntax.UnderscoreExpr:
		return s.infer(value)
	case *syntax.ParenExpr:
		return s.simpleConst(value.Expr, of)
	case *syntax.Block:
		if len(value.Stmts) == 0 {
			return s.simpleConst(value.Tail, of)
		}
	case *syntax.PathExpr:
		if def := s.resolve(value.Path).Def; def != nil && def.Kind == defs.ConstParam {
			return s.table.Param(def)
		}
	case *syntax.LitExpr:
		if of.Width() > 0 {
			return types.NewValue(of, value.Bits)
		}
	case *syntax.UnaryExpr:
		if literal, ok := value.Operand.(*syntax.LitExpr); ok && value.Op == syntax.Neg && of.Kind == types.Int {
			return types.NewValue(of, literal.Bits.Neg())
		}
	}
	return nil
}
