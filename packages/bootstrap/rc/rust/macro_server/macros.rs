//! The procedural macros that rustc's source uses, as their crates declare them.

use proc_macro::bridge::client::ProcMacro;

macro_rules! function {
    ($library:ident::$name:ident) => {
        (stringify!($library), ProcMacro::bang(stringify!($name), $library::$name))
    };
}

macro_rules! attribute {
    ($library:ident::$name:ident) => {
        (stringify!($library), ProcMacro::attr(stringify!($name), $library::$name))
    };
}

macro_rules! derive {
    ($library:ident::$run:ident as $name:ident $(, $helper:ident)*) => {
        (stringify!($library), ProcMacro::custom_derive(stringify!($name), &[$(stringify!($helper)),*], $library::$run))
    };
    ($library:ident::$name:ident $(, $helper:ident)*) => {
        derive!($library::$name as $name $(, $helper)*)
    };
}

/// Each macro, with the name of its crate.
pub static MACROS: &[(&str, ProcMacro)] = &[
    attribute!(derive_where::derive_where),
    attribute!(derive_where::derive_where_visited),
    derive!(derive_where::derive_where_actual as DeriveWhere, derive_where),
    derive!(
        displaydoc::derive_error as Display,
        ignore_extra_doc_attributes,
        prefix_enum_doc_attributes,
        displaydoc
    ),
    function!(rustc_index_macros::newtype_index),
    function!(rustc_macros::current_rustc_version),
    function!(rustc_macros::rustc_queries),
    function!(rustc_macros::symbols),
    attribute!(rustc_macros::extension),
    function!(rustc_macros::msg),
    derive!(rustc_macros::StableHash, stable_hash),
    derive!(rustc_macros::StableHash_NoContext, stable_hash),
    derive!(rustc_macros::Decodable_NoContext),
    derive!(rustc_macros::Encodable_NoContext),
    derive!(rustc_macros::Decodable),
    derive!(rustc_macros::Encodable),
    derive!(rustc_macros::TyDecodable),
    derive!(rustc_macros::TyEncodable),
    derive!(rustc_macros::LazyDecodable),
    derive!(rustc_macros::BlobDecodable),
    derive!(rustc_macros::MetadataEncodable),
    derive!(rustc_macros::TypeFoldable, type_foldable),
    derive!(rustc_macros::TypeVisitable, type_visitable),
    derive!(rustc_macros::Walkable, visitable),
    derive!(rustc_macros::Lift, lift),
    derive!(
        rustc_macros::Diagnostic,
        diag,
        help,
        help_once,
        note,
        note_once,
        warning,
        skip_arg,
        primary_span,
        label,
        subdiagnostic,
        suggestion,
        suggestion_short,
        suggestion_hidden,
        suggestion_verbose
    ),
    derive!(
        rustc_macros::Subdiagnostic,
        label,
        help,
        help_once,
        note,
        note_once,
        warning,
        subdiagnostic,
        suggestion,
        suggestion_short,
        suggestion_hidden,
        suggestion_verbose,
        multipart_suggestion,
        multipart_suggestion_short,
        multipart_suggestion_hidden,
        skip_arg,
        primary_span,
        suggestion_part,
        applicability
    ),
    derive!(rustc_macros::PrintAttribute),
    derive!(rustc_type_ir_macros::customizable_type_visitable_derive as GenericTypeVisitable),
    derive!(rustc_type_ir_macros::TypeVisitable_Generic, type_visitable),
    derive!(rustc_type_ir_macros::TypeFoldable_Generic, type_foldable),
    derive!(rustc_type_ir_macros::Lift_Generic),
    derive!(serde_derive::derive_serialize as Serialize, serde),
    derive!(serde_derive::derive_deserialize as Deserialize, serde),
    derive!(thiserror_impl::derive_error as Error, backtrace, error, from, source),
    attribute!(tracing_attributes::instrument),
];
