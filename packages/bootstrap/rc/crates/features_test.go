package crates

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

const (
	rustcTable = `declare_features! (
		/// A comment.
		(internal, rustc_attrs, "1.0.0", None),
		(unstable, never_type, "1.13.0", Some(35121)),
		(unstable, new_range, "1.86.0", Some(123741)),
		(incomplete, of_a_later_release, CURRENT_RUSTC_VERSION, None),
	);`
	library = `#![no_core]
		#[unstable(feature = "new_range")] pub struct Range;
		#[unstable(feature = "of_an_import")] pub use Range as Other;
		macro_rules! m { ($name:literal) => { #[rustc_const_unstable(feature = $name)] pub const fn f() {} } }
		m!("of_a_macro");
		#[cfg(false)] #[unstable(feature = "disabled")] fn g() {}`
)

// load returns the error of a program that has one library, with paths relative to the source. A table of "" is absent.
func load(t *testing.T, table, program string) string {
	directory := t.TempDir()
	files := fstest.MapFS{"library.rs": {Data: []byte(library)}, "file.rs": {Data: []byte("#![invented]")}}
	if table != "" {
		files[featureTable] = &fstest.MapFile{Data: []byte(table)}
	}
	if err := os.CopyFS(directory, files); err != nil {
		t.Fatal(err)
	}
	loader := NewLoader([]*Spec{{ID: "l", Name: "l", Edition: 2024, Root: "library.rs"}}, directory, "gnu")
	_, err := loader.LoadProgram(&Spec{
		Root: filepath.Join(directory, "p.rs"), Edition: 2024, Source: "#![no_core]\n" + program, Deps: []Dep{{"l", "l"}},
	})
	return strings.ReplaceAll(fmt.Sprint(err), directory+"/", "")
}

func TestOnlyJudgedFeaturesAndThoseOfLibrariesCanBeEnabled(t *testing.T) {
	const language = "is not supported: it changes the language"
	for program, want := range map[string]string{
		"#![feature(never_type, of_an_import, of_a_macro)]":        "<nil>",
		`#![feature(own)] #[stable(feature = "own")] struct S;`:    "<nil>",
		"#![cfg_attr(false, feature(invented))]":                   "<nil>",
		"#![feature(never_type, of_a_later_release)] new syntax !": "p.rs:2:24: the feature `of_a_later_release` " + language,
		"#![cfg_attr(unix, feature(new_range))]":                   "p.rs:2:27: the feature `new_range` " + language,
		"#![feature(invented)]":                                    "p.rs:2:12: the feature `invented` is not supported: no",
		"#![feature(disabled)]":                                    "p.rs:2:12: the feature `disabled` is not supported: no",
	} {
		if got := load(t, rustcTable, program); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", program, got, want)
		}
	}
}

func TestWithoutRustcsTableNoFeatureIsTakenForALibrarys(t *testing.T) {
	for _, table := range []string{"", "features! { unstable rustc_attrs; unstable new_range; }"} {
		if got := load(t, table, "#![feature(new_range)]"); !strings.Contains(got, "rc cannot tell whether") {
			t.Errorf("with the table %q, got %s", table, got)
		}
	}
}

func TestAnUnknownAttributeIsRefusedWhereverItStands(t *testing.T) {
	for _, place := range []string{
		"#![@]", "#[@] fn f() {}", "fn f() { #![@] }", "mod m { #![@] }", "#[@] use l::Range;", "impl S { #[@] fn f() {} }",
		"#[cfg_attr(unix, @)] fn f() {}", "macro_rules! m { () => { #[@] fn f() {} } } m!();",
		"struct S(#[@] u8);", "enum E { #[@] V }", "fn f<#[@] 'a>() {}", "fn f(#[@] x: u8) {}",
		"fn f<T>() where #[@] T: {}", "fn f() { #[@] let x; }", "fn f() { #[@] 1; }", "fn f() { let _ = #[@] || 1; }",
		"fn f() { { #![@] } }", "fn f() { match 1 { #![@] } }", "fn f() { match 1 { #[@] _ => {} } }",
		"fn f() { [#[@] 1]; }", "fn f() { S { #[@] x }; }", "fn f(S { #[@] x }: S) {}",
		"macro_rules! m { ($s:stmt) => { #[@] $s } } fn f() { m!(struct S;); }",
	} {
		for _, name := range []string{"invented", "rustc_align", "rustc_never_type_options", "naked", "tool::x"} {
			got := load(t, "", strings.Replace(place, "@", name, 1))
			want := fmt.Sprintf("p.rs:2:%d: the attribute `%s` is not supported", strings.Index(place, "@")+1, name)
			if !strings.HasPrefix(got, want) {
				t.Errorf("%s: got %s, want %s", place, got, want)
			}
		}
		for _, accepted := range []string{"allow(unused)", "rustfmt::skip", "cfg_attr(false, invented)"} {
			if got := load(t, "", strings.Replace(place, "@", accepted, 1)); got != "<nil>" {
				t.Errorf("%s with %s: %s", place, accepted, got)
			}
		}
	}
}

func TestAnAttributeIsAcceptedOnlyWhereItHasItsEffect(t *testing.T) {
	const derive = `#[rustc_builtin_macro] macro derive() {}
		#[rustc_builtin_macro(Default, attributes(default))] macro Default() {}`
	for program, want := range map[string]string{
		"mod file;": "file.rs:1:4: the attribute `invented`",
		"#[cfg(false)] #[invented] fn f(#[invented] x: u8) {}":    "<nil>",
		"#[derive(Default)] enum E { #[default] V }" + derive:     "<nil>",
		"enum E { #[default] V }" + derive:                        "p.rs:2:12: the attribute `default`",
		`#[link_section = "a"] static S: u8 = 0;`:                 "<nil>",
		`#[link_section = "a"] fn f() {}`:                         "p.rs:2:3: the attribute `link_section`",
		`extern "C" { #[linkage = "extern_weak"] static S: u8; }`: "<nil>",
		`extern "C" { #[linkage = "weak"] static S: u8; }`:        "p.rs:2:16: the attribute `linkage`",
		`extern "C" { #[linkage = "extern_weak"] fn f(); }`:       "p.rs:2:16: the attribute `linkage`",
		`#[linkage = "extern_weak"] static S: u8 = 0;`:            "p.rs:2:3: the attribute `linkage`",
	} {
		if got := load(t, "", program); !strings.HasPrefix(got, want) {
			t.Errorf("%s: got %s, want %s", program, got, want)
		}
	}
}
