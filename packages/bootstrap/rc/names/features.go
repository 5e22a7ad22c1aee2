// The unstable features that a crate may enable.
//
// A feature of the language can change what old syntax means, so it must be listed here. A feature of a library only
// opens items to a crate, so it needs no judgement, but some stability attribute must declare it. A name can be both,
// as `new_range` is, and only the table in rustc's source shows that.

package names

import (
	"slices"
	"strings"

	"rc/syntax"
)

// compiledFeatures have a meaning that rc implements, as far as std and rustc use it.
const compiledFeatures = `adt_const_params alloc_error_handler arbitrary_self_types associated_type_defaults auto_traits
	cfg_target_has_atomic cfg_target_thread_local const_closures const_destruct const_trait_impl const_try decl_macro
	default_field_values deref_patterns exhaustive_patterns extern_types f128 f16 impl_trait_in_assoc_type intrinsics
	lang_items linkage macro_derive macro_metavar_expr macro_metavar_expr_concat marker_trait_attr min_specialization
	negative_impls never_type no_core offset_of_enum pattern_types prelude_import sized_hierarchy staged_api
	stmt_expr_attributes super_let thread_local trait_alias transparent_unions try_blocks type_alias_impl_trait
	unboxed_closures unsized_fn_params yeet_expr`

// attributeFeatures only allow attributes, which package expand judges one by one. rc ignores `#[track_caller]` on a
// closure, so a panic there names another line.
const attributeFeatures = `allocator_internals allow_internal_unsafe allow_internal_unstable cfi_encoding
	closure_track_caller compiler_builtins coverage_attribute custom_test_frameworks deprecated_suggestion
	diagnostic_on_const diagnostic_on_move diagnostic_on_unmatch_args doc_cfg doc_masked doc_notable_trait
	dropck_eyepatch ffi_const fundamental link_cfg must_not_suspend needs_panic_runtime optimize_attribute panic_runtime
	rustc_attrs rustdoc_internals used_with_arg`

// checkingFeatures only change lints, or checks that rc does not make.
const checkingFeatures = `const_precise_live_drops freeze_impls intra_doc_pointers multiple_supertrait_upcastable
	non_exhaustive_omitted_patterns_lint rustc_private strict_provenance_lints unqualified_local_imports
	with_negative_coherence`

// unusedFeatures allow conditions that are false for rc, or code that fails to compile or link if a program needs it.
const unusedFeatures = `abi_unadjusted asm_experimental_arch c_variadic cfg_emscripten_wasm_eh cfg_sanitize
	cfg_sanitizer_cfi cfg_target_has_reliable_f16_f128 cfg_ub_checks ergonomic_clones field_projections gen_blocks
	link_llvm_intrinsics repr_simd simd_ffi
	aarch64_unstable_target_feature arm_target_feature avx10_target_feature hexagon_target_feature
	loongarch_target_feature mips_target_feature movrs_target_feature nvptx_target_feature powerpc_target_feature
	riscv_target_feature rtm_target_feature s390x_target_feature wasm_target_feature x86_amx_intrinsics`

var judgedFeatures = strings.Fields(strings.Join(
	[]string{compiledFeatures, attributeFeatures, checkingFeatures, unusedFeatures}, " "))

// stabilityAttrs declare the features of libraries.
var stabilityAttrs = []string{
	"stable", "unstable", "rustc_const_stable", "rustc_const_unstable", "rustc_default_body_unstable",
}

// judgeFeatures refuses the language features of a crate that are not listed. It returns the features that are left
// for libraries to declare.
func judgeFeatures(root syntax.Attrs, source Source) (ofLibraries []syntax.Meta) {
	for _, feature := range root.List("feature") {
		if slices.Contains(judgedFeatures, feature.Name) {
			continue
		}
		switch ofLanguage, err := source.LanguageFeatures(); {
		case err != nil:
			refuse(feature, "rc cannot tell whether it changes the language: "+err.Error())
		case slices.Contains(ofLanguage, feature.Name):
			refuse(feature, "it changes the language, and rc's names/features.go does not list it")
		}
		ofLibraries = append(ofLibraries, feature)
	}
	return ofLibraries
}

// declareFeatures notes the features that an item's or field's stability attributes name.
func (r *Resolver) declareFeatures(attrs syntax.Attrs) {
	for _, name := range stabilityAttrs {
		for _, entry := range attrs.List(name) {
			if entry.Name == "feature" {
				r.libraryFeatures[entry.Value] = true
			}
		}
	}
}

// requireDeclared runs once a crate is expanded, because it may enable features that it declares itself.
func (r *Resolver) requireDeclared(features []syntax.Meta) {
	for _, feature := range features {
		if !r.libraryFeatures[feature.Name] {
			refuse(feature, "no library declares it")
		}
	}
}

func refuse(feature syntax.Meta, why string) {
	syntax.Fail(feature.Tokens[0], "the feature `%s` is not supported: %s", feature.Name, why)
}
