// The impls that rc cannot choose, because its types have no lifetimes.

package solve

import (
	"rc/defs"
	"rc/items"
	"rc/syntax"
	"rc/types"
)

// CheckHeader refuses an impl if a function pointer in its header has matched one with a lifetime in its parameters.
// For `for<'a> fn(&'a u8)`, rustc skips an impl for `fn(&'static u8)` or `fn(T)`, and may then find another method.
func CheckHeader(impl *defs.Def, header, matched types.Args) {
	for i, pattern := range header {
		t := matched[i]
		if !pattern.SameHead(t) || len(pattern.Args) != len(t.Args) {
			continue
		}
		if t.Kind == types.FnPtr && types.NewTuple(t.Params()...).Any(items.TakesLifetime) {
			syntax.Fail(impl, "whether this impl applies to `%s` depends on lifetimes, which is not supported", t)
		}
		CheckHeader(impl, pattern.Args, t.Args)
	}
}
