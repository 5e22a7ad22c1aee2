// This file finds the item that `receiver.name(…)` or `Type::name` means. The arguments play no part.

package check

import (
	"rc/defs"
	"rc/items"
	"rc/solve"
	"rc/syntax"
	"rc/types"
)

// candidate is an associated item with the right name.
type candidate struct {
	item  *defs.Def
	bound types.Args // The trait's arguments, if the item comes from a where-clause or a dyn type.
}

// passing is a way to pass a receiver.
type passing uint8

// The ways, in the order in which each autoderef step tries them.
const (
	byValue passing = iota
	byRef
	byMutRef
	asConstPointer
)

// apply returns the type that the method receives, or nil if t cannot be passed in this way.
func (p passing) apply(t *types.Type) *types.Type {
	switch {
	case p == byValue:
		return t
	case p != asConstPointer:
		return types.NewRef(t, p == byMutRef)
	case t.Kind == types.Ptr && t.Mutable:
		return types.NewPtr(t.Elem(), false)
	}
	return nil
}

// step is a type that the receiver can be turned into.
type step struct {
	self   *types.Type
	derefs int
	unsize bool // An array as a slice.
}

// pick is the result of a probe.
type pick struct {
	candidate
	step
	passing passing
}

type probe struct {
	*body
	name              syntax.Ident
	receiver          *types.Type
	isPath            bool
	inherent, inScope []candidate
}

func (b *body) probeMethod(e *syntax.MethodCallExpr, receiver *types.Type) pick {
	return (&probe{body: b, name: e.Method.Ident, receiver: receiver}).search(e)
}

func (b *body) probePath(path *syntax.Path, self *types.Type) *defs.Def {
	return (&probe{body: b, name: lastSegment(path).Ident, receiver: self, isPath: true}).search(path).item
}

// steps yields the receiver's autoderef steps, and last an array as a slice. What a Deref impl infers counts only from
// its own step on, and is undone at the end.
func (p *probe) steps(yield func(step) bool) {
	if p.isPath {
		yield(step{self: p.receiver})
		return
	}
	p.infer.Probe(func() {
		for t, derefs := range p.autoderef(p.name, p.receiver) {
			if t.Kind == types.Var || !yield(step{self: t, derefs: len(derefs)}) {
				return
			}
			if t.Kind == types.Array {
				yield(step{types.NewSlice(t.Elem()), len(derefs), true})
			}
		}
	})
}

// search takes an unstable item only if no stable one applies at any step.
func (p *probe) search(at syntax.Node) pick {
	for step := range p.steps {
		p.addInherent(step.self)
		if step.self.Kind == types.Ptr {
			p.addInherent(step.self.Elem()) // For `self: *const Self`.
		} else if p.enabled["arbitrary_self_types"] && !p.isPath && !p.mayImplement("deref", step.self) {
			p.addBehindReceiver(step.self)
		}
	}
	for _, item := range p.names.TraitItems(p.owner, at, p.name) {
		p.add(&p.inScope, candidate{item: item})
	}
	for _, stableOnly := range []bool{true, false} {
		for step := range p.steps {
			if found := p.tryStep(step, stableOnly); found.item != nil {
				return found
			}
		}
	}
	syntax.Fail(p.name, "no method or associated item `%s` applies to `%s`", p.name.Name, p.receiver)
	return pick{}
}

// addBehindReceiver adds the methods that may take `self: Pointer<Self>`, where the pointer cannot be dereferenced.
func (p *probe) addBehindReceiver(t *types.Type) {
	for range autoderefLimit {
		if t = p.infer.Target(p.name, p.items.Lang("receiver"), t); t == nil || t.IsVar() {
			return
		}
		p.addInherent(t)
	}
}

// addInherent adds the items that need no trait in scope: those of inherent impls, dyn types and parameters' bounds.
func (p *probe) addInherent(self *types.Type) {
	var bounds []types.Predicate
	switch {
	case self.IsVar():
		return
	case self.Kind == types.Param:
		bounds = p.infer.Env.Clauses
	case self.Kind == types.Dyn && self.Principal() != nil:
		bounds = p.items.Supertraits(self.Principal().WithSelf(self))
	}
	for _, bound := range bounds {
		if bound.Equals == nil && bound.Self() == self {
			p.add(&p.inherent, candidate{items.Member(bound.Def, p.name.Name), bound.Args})
		}
	}
	for _, item := range p.items.InherentItems(self, p.name.Name, p.root.Crate) {
		p.add(&p.inherent, candidate{item: item})
	}
}

func (p *probe) add(list *[]candidate, c candidate) {
	if c.item == nil || c.item.Kind == defs.AssocType || !p.names.Accessible(p.owner, p.name, c.item) {
		return
	}
	if p.isPath || c.item.Kind == defs.Fn && items.HasSelf(c.item) {
		*list = append(*list, c)
	}
}

func (p *probe) tryStep(s step, stableOnly bool) pick {
	for passing := byValue; passing <= asConstPointer; passing++ {
		self := passing.apply(s.self)
		if self == nil || s.unsize && passing == byValue || p.isPath && passing != byValue {
			continue
		}
		for _, candidates := range [][]candidate{p.inherent, p.inScope} {
			if chosen := p.choose(candidates, self, stableOnly); chosen.item != nil {
				return pick{chosen, s, passing}
			}
		}
	}
	return pick{}
}

// choose returns the one candidate that applies. Several bounds with the same trait leave its arguments to inference.
func (p *probe) choose(candidates []candidate, self *types.Type, stableOnly bool) (chosen candidate) {
	for _, c := range candidates {
		switch {
		case !p.applies(c, self) || stableOnly && p.isUnstable(c.item):
		case chosen.item == nil:
			chosen = c
		case chosen.item == c.item:
			chosen.bound = nil
		default:
			syntax.Fail(p.name, "both `%s` and `%s` apply to `%s`", chosen.item, c.item, self)
		}
	}
	return chosen
}

// applies reports whether a candidate takes this receiver, and its impl may hold. Its own where-clauses do not count.
func (p *probe) applies(c candidate, self *types.Type) (ok bool) {
	parent, declared := c.item.Parent, p.declaredSelf(c.item)
	if declared.Kind == types.Ref && !declared.SameHead(self) && !p.isPath || p.isHiddenByEdition(parent, self) {
		return false
	}
	p.infer.Probe(func() {
		args := p.parentArgs(c).With(p.newVars(len(c.item.Params))...)
		switch {
		case !p.infer.Unify(p.infer.Normalize(p.name, declared.Subst(args)), self):
			return
		case parent.Kind == defs.Impl:
			p.infer.RequirePredicates(p.name, parent, args)
			solve.CheckHeader(parent, types.Args{declared}, types.Args{p.infer.Resolve(self)})
			if !p.isPath { // An inherent method does not apply if its result names an impl that does not exist.
				p.infer.Normalize(p.name, p.items.Signature(c.item).Result().Subst(args))
			}
		case c.bound == nil && !p.infer.MayHold(types.Implements(parent, args[:len(parent.Params)]...)):
			return
		}
		ok = p.infer.SolveNew()
	})
	return ok
}

// declaredSelf returns the type that must match: that of `self` in a method call, and Self in a path.
func (p *probe) declaredSelf(item *defs.Def) *types.Type {
	switch {
	case !p.isPath:
		return p.items.Signature(item).Args[0]
	case item.Parent.Kind == defs.Impl:
		return p.items.TypeOf(item.Parent)
	}
	return p.items.Generics(item.Parent).Identity[0]
}

// parentArgs returns arguments for the candidate's impl or trait.
func (b *body) parentArgs(c candidate) types.Args {
	if c.bound != nil {
		return b.infer.NormalizeArgs(c.item.Node, c.bound)
	}
	return b.infer.FreshArgs(c.item.Parent)
}

// isHiddenByEdition keeps the old meaning of `x.into_iter()` on arrays before 2021, and on boxed slices before 2024.
func (p *probe) isHiddenByEdition(trait *defs.Def, self *types.Type) bool {
	old := self.Kind == types.Array && p.name.Edition() < 2021 ||
		self.IsBox() && self.Elem().Kind == types.Slice && p.name.Edition() < 2024
	return old && !p.isPath && trait.Attrs.Has("rustc_skip_during_method_dispatch")
}
