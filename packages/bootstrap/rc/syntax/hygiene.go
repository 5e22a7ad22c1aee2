// Hygiene. Each expansion of a macro puts a mark on the tokens of the macro's body, and a Context is a list of marks.
// Two names are the same if their texts agree, and so do those of their marks that matter for that kind of name.

package syntax

// Transparency says which names a macro keeps apart from those of its caller.
type Transparency uint8

// The degrees of transparency.
const (
	Transparent Transparency = iota // None, as in a procedural macro.
	SemiOpaque                      // Variables, labels and `$crate`, as in `macro_rules!`.
	Opaque                          // All, as in `macro`.
)

// Expansion is one call of a macro.
type Expansion struct {
	Macro  *Item
	Call   Span
	Parent *Expansion // The expansion whose output contains the call, or nil.
	Depth  int        // The number of its ancestors.
	marked []Context  // The contexts whose last mark is this expansion's.
}

// IsInside reports whether e is ancestor or comes from its output. The source itself is the nil expansion.
func (e *Expansion) IsInside(ancestor *Expansion) bool {
	for e != nil && e != ancestor {
		e = e.Parent
	}
	return e == ancestor
}

type contextData struct {
	expansion                   *Expansion
	parent, forItems, forLocals Context
	transparency                Transparency
	edition                     Edition
}

// contexts is indexed by Context. It begins with the unmarked context of each edition.
var contexts = []contextData{{edition: 2024}, {edition: 2021}, {edition: 2018}, {edition: 2015}}

// RootContext returns the context of the source files of an edition.
// Editions are three years apart, so this is its index in contexts.
func RootContext(edition Edition) Context { return Context((2024 - edition) / 3) }

// Expansion returns the expansion that made the last mark, or nil.
func (c Context) Expansion() *Expansion { return contexts[c].expansion }

// Transparency returns the transparency of the last mark.
func (c Context) Transparency() Transparency { return contexts[c].transparency }

// Parent removes the last mark.
func (c Context) Parent() Context { return contexts[c].parent }

// ForItems keeps only the marks that matter to items and generic parameters. It is 0 if there are none.
func (c Context) ForItems() Context { return contexts[c].forItems }

// ForLocals keeps only the marks that matter to variables and labels. It is 0 if there are none.
func (c Context) ForLocals() Context { return contexts[c].forLocals }

// Mark returns the context that a token of the macro's body has in the output.
// Names that the macro does not keep apart belong to its caller, so they first get the marks of the call.
func (e *Expansion) Mark(c Context, transparency Transparency) Context {
	var caller Context
	switch transparency {
	case SemiOpaque:
		caller = e.Call.Context.ForItems()
	case Transparent:
		caller = e.Call.Context.ForLocals()
	}
	return e.intern(c.onto(caller), transparency)
}

// onto appends the marks of c to base.
func (c Context) onto(base Context) Context {
	switch {
	case c.Expansion() == nil:
		return base
	case base == 0:
		return c
	}
	return c.Expansion().intern(c.Parent().onto(base), c.Transparency())
}

// intern returns parent with this expansion's mark added. The new context is stored before its reduced forms are
// computed, because it may be one of them.
func (e *Expansion) intern(parent Context, transparency Transparency) Context {
	for _, c := range e.marked {
		if c.Parent() == parent && c.Transparency() == transparency {
			return c
		}
	}
	c := Context(len(contexts))
	data := contextData{e, parent, parent.ForItems(), parent.ForLocals(), transparency, e.Macro.Edition()}
	contexts, e.marked = append(contexts, data), append(e.marked, c)
	if transparency == Opaque {
		data.forItems = e.intern(data.forItems, transparency)
	}
	if transparency != Transparent {
		data.forLocals = e.intern(data.forLocals, transparency)
	}
	contexts[c] = data
	return c
}

// Edition returns the edition whose rules apply to the text.
func (s Span) Edition() Edition { return contexts[s.Context].edition }

// FromExpansion reports whether a macro produced the text.
func (s Span) FromExpansion() bool { return s.Context.Expansion() != nil }

// CallSite returns the outermost macro call that produced the text, or else the span itself.
func (s Span) CallSite() Span {
	for s.FromExpansion() {
		s = s.Context.Expansion().Call
	}
	return s
}
