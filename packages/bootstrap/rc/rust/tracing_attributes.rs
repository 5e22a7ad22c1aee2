//! Stands in for the crate `tracing-attributes`; see tracing.rs.

use proc_macro::TokenStream;

/// Leaves the function as it is.
#[cfg_attr(not(macro_server), proc_macro_attribute)]
pub fn instrument(_arguments: TokenStream, function: TokenStream) -> TokenStream {
    function
}
