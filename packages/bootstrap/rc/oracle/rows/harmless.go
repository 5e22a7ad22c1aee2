// This file lists the differences from rustc that cannot change what a program computes. Any other is a finding.

package rows

import "strings"

// refused names the functions that rc may fail to check. A build that reaches one of them fails.
var refused = map[string]bool{
	"core::future::async_drop::async_drop_in_place": true, // It is async.
}

// capturesReferent reports whether rustc's closure borrows a shared reference r, and rc's borrows *r. rustc omits a
// reborrow that would keep the lifetime, which rc cannot know. Since r cannot change while it is borrowed, both
// closures read the same place, and neither owns anything to drop. Only their sizes can differ.
func (r Renames) capturesReferent(theirs, ours Fact) bool {
	place, borrowsReferent := strings.CutPrefix(ours.Detail, "shared deref of ")
	return ours.Kind == "capture" && borrowsReferent &&
		r.agree(theirs, Fact{"capture", "shared " + place, "&" + ours.Type})
}
