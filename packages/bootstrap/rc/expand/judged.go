// The attributes that rc accepts. Any other might change what a program does, so it must be a macro or be refused.

package expand

import (
	"slices"
	"strings"

	"rc/syntax"
)

// obeyedAttrs are read by some phase.
const obeyedAttrs = `cfg cold crate_name export_name feature inline lang link_name link_section linkage macro_escape
	macro_export macro_use marker no_core no_implicit_prelude no_main no_mangle no_std non_exhaustive panic_handler path
	prelude_import repr stable thread_local track_caller unstable used
	rustc_builtin_macro rustc_has_incoherent_inherent_impls rustc_intrinsic rustc_macro_transparency
	rustc_pass_indirectly_in_non_rustic_abis rustc_promotable rustc_reservation_impl rustc_skip_during_method_dispatch
	rustc_std_internal_symbol`

// checkingAttrs only decide which programs rustc accepts, and what its messages and manuals say.
const checkingAttrs = `allow allow_internal_unsafe allow_internal_unstable automatically_derived deny deprecated doc
	expect forbid fundamental may_dangle must_not_suspend must_use recursion_limit type_length_limit
	unstable_feature_bound unstable_removed warn
	rustc_allow_const_fn_unstable rustc_allow_incoherent_impl rustc_allowed_through_unstable_modules rustc_as_ptr
	rustc_coherence_is_core rustc_coinductive rustc_confusables rustc_const_stable rustc_const_stable_indirect
	rustc_const_unstable rustc_conversion_suggestion rustc_default_body_unstable rustc_deny_explicit_impl
	rustc_deprecated_safe_2024 rustc_diagnostic_item rustc_do_not_const_check rustc_doc_primitive
	rustc_dyn_incompatible_trait rustc_insignificant_dtor rustc_intrinsic_const_stable_indirect
	rustc_lint_opt_deny_field_access rustc_lint_opt_ty rustc_lint_query_instability
	rustc_lint_untracked_query_information rustc_must_match_exhaustively rustc_never_returns_null_ptr
	rustc_no_implicit_autorefs rustc_non_const_trait_method rustc_nonnull_optimization_guaranteed rustc_on_unimplemented
	rustc_paren_sugar rustc_pass_by_value rustc_pub_transparent rustc_should_not_be_called_on_const_items
	rustc_specialization_trait rustc_trivial_field_reads rustc_unsafe_specialization_marker`

// hintAttrs serve an optimizer, Windows, or what rc's programs lack: unwinding, overflow checks, SIMD, instrumentation
// and debug information.
const hintAttrs = `cfi_encoding collapse_debuginfo coverage debugger_visualizer ffi_const ffi_pure optimize
	target_feature windows_subsystem
	rustc_allocator rustc_allocator_zeroed rustc_allocator_zeroed_variant rustc_deallocator rustc_force_inline
	rustc_inherit_overflow_checks rustc_no_mir_inline rustc_no_writable rustc_nounwind rustc_preserve_ub_checks
	rustc_reallocator`

// buildAttrs say what rc takes from crates.tsv, its options, the macro server or the program that runs tests.
const buildAttrs = `compiler_builtins crate_type default_lib_allocator ignore link needs_allocator needs_panic_runtime
	panic_runtime proc_macro proc_macro_attribute proc_macro_derive should_panic`

var inert = func() map[string]bool {
	names := map[string]bool{}
	for name := range strings.FieldsSeq(obeyedAttrs + " " + checkingAttrs + " " + hintAttrs + " " + buildAttrs) {
		names[name] = true
	}
	return names
}()

var tools = []string{"clippy", "diagnostic", "miri", "rust_analyzer", "rustfmt"}

// IsInert reports whether an attribute is a tool's or one of those above, and so is not a macro call.
func IsInert(attr *syntax.Attr) bool {
	if name := attr.Name(); name != "" {
		return inert[name]
	}
	return slices.Contains(tools, attr.Path.Segments[0].Name)
}

// RequireInert fails unless each attribute is inert, or one of the helpers that derive macros have claimed.
func RequireInert(attrs syntax.Attrs, helpers []string) {
	for _, attr := range attrs {
		if !IsInert(attr) && !slices.Contains(helpers, attr.Name()) {
			FailUnknown(attr)
		}
	}
}

// RequireInert is part of syntax.Configuration.
func (c *Config) RequireInert(attrs syntax.Attrs) { RequireInert(attrs, nil) }

// FailUnknown refuses an attribute that is not inert, and that no macro has taken.
func FailUnknown(attr *syntax.Attr) {
	const why = "no macro takes it here, and rc's expand/judged.go does not list it"
	syntax.Fail(attr, "the attribute `%s` is not supported: %s", attr.Path.Names(), why)
}

// RequireObeyed fails for an attribute that rc obeys only on other kinds of items, or with another value.
func RequireObeyed(item *syntax.Item, isForeign bool) {
	_, isStatic := item.Kind.(*syntax.StaticItem)
	if attr := item.Attrs.Find("link_section"); attr != nil && !isStatic {
		syntax.Fail(attr, "the attribute `link_section` is not supported, except on a static")
	}
	if attr := item.Attrs.Find("linkage"); attr != nil && !(isStatic && isForeign && attr.Meta().Value == "extern_weak") {
		syntax.Fail(attr, "the attribute `linkage` is not supported, except as \"extern_weak\" on a foreign static")
	}
}
