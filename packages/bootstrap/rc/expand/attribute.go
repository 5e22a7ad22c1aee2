// Attributes: the built-in macros among them, and the input that a macro gets.

package expand

import (
	"slices"
	"strings"

	"rc/syntax"
)

// ListedPaths returns the paths in an attribute such as `#[derive(A, b::C)]`.
func ListedPaths(attr *syntax.Attr) (paths []*syntax.Path) {
	for _, entry := range attr.Meta().List {
		paths = append(paths, syntax.NewParser(entry.Tokens, attr.Span, nil).Path())
	}
	return paths
}

func isDerive(attr *syntax.Attr) bool {
	name := attr.Path.Segments[len(attr.Path.Segments)-1].Name
	return name == "derive" || name == "derive_const"
}

const globalAllocator = `const _: () = {
	#[rustc_std_internal_symbol] unsafe fn __rust_alloc(size: usize, align: $crate::mem::Alignment) -> *mut u8 {
		$crate::alloc::GlobalAlloc::alloc(&$0, LAYOUT)
	}
	#[rustc_std_internal_symbol] unsafe fn __rust_dealloc(ptr: *mut u8, size: usize, align: $crate::mem::Alignment) {
		$crate::alloc::GlobalAlloc::dealloc(&$0, ptr, LAYOUT)
	}
	#[rustc_std_internal_symbol]
	unsafe fn __rust_realloc(ptr: *mut u8, size: usize, align: $crate::mem::Alignment, new_size: usize) -> *mut u8 {
		$crate::alloc::GlobalAlloc::realloc(&$0, ptr, LAYOUT, new_size)
	}
	#[rustc_std_internal_symbol] unsafe fn __rust_alloc_zeroed(size: usize, align: $crate::mem::Alignment) -> *mut u8 {
		$crate::alloc::GlobalAlloc::alloc_zeroed(&$0, LAYOUT)
	}
};`

const allocErrorHandler = `const _: () = {
	#[rustc_std_internal_symbol] unsafe fn __rust_alloc_error_handler(size: usize, align: usize) -> ! {
		$0($crate::alloc::Layout::from_size_align_unchecked(size, align))
	}
};`

// builtinAttribute returns the items that a macro adds, and whether its own item stays.
func (c *Call) builtinAttribute(item *syntax.Item) (added []syntax.Token, stays bool) {
	switch c.Macro.Builtin {
	case "test":
		return nil, c.Config.options[option{name: "test"}]
	case "bench", "test_case":
		return nil, false
	case "global_allocator":
		const layout = "$crate::alloc::Layout::from_size_alignment_unchecked(size, align)"
		added = c.quote(strings.ReplaceAll(globalAllocator, "LAYOUT", layout), identToken(item.Name))
	case "alloc_error_handler":
		added = c.quote(allocErrorHandler, identToken(item.Name))
	case "define_opaque":
	default:
		c.unsupported()
	}
	return added, true
}

// configuredAttr appends the attributes that `#[…]` stands for once any `cfg_attr` is expanded.
func (c *Call) configuredAttr(out []syntax.Token, hash, brackets syntax.Token) []syntax.Token {
	attr := c.parser(brackets.Group.Tokens).Attr()
	if attr.Name() != "cfg_attr" {
		return append(out, hash, brackets)
	}
	for _, entry := range c.Config.enabledAttrs(attr) {
		out = c.configuredAttr(out, hash, group(brackets.Span, syntax.Brackets, entry.Tokens))
	}
	return out
}

// attributeInput returns an item's tokens without the attribute at an index of its Attrs, or any `derive` before that.
func (c *Call) attributeInput(item []syntax.Token, index int) (out []syntax.Token) {
	var attrs []syntax.Token
	for item = docsAsAttrs(item); item[0].Is("#"); item = item[2:] {
		attrs = c.configuredAttr(attrs, item[0], item[1])
	}
	for tokens := range slices.Chunk(attrs, 2) {
		switch attr := c.parser(tokens[1].Group.Tokens).Attr(); {
		case attr.Name() == "cfg": // It holds, so the parser has removed it from Attrs.
		case tokens[1].IsDocAttr(): // Attrs has no documentation either, so it is not counted.
			out = append(out, tokens...)
		default:
			if index < 0 || index > 0 && !isDerive(attr) {
				out = append(out, tokens...)
			}
			index--
		}
	}
	return append(out, item...)
}

// deriveInput is like attributeInput, but also applies the `cfg` and `cfg_attr` of fields and variants.
func (c *Call) deriveInput(item *syntax.Item, index int) []syntax.Token {
	disabled := map[*syntax.Token]int{}
	p := c.parser(item.Tokens)
	p.Disabled = func(tokens []syntax.Token) { disabled[&tokens[0]] = len(tokens) }
	p.Items()
	return c.attributeInput(c.configured(item.Tokens, disabled), index)
}

// configured copies tokens. It leaves out the runs whose first tokens and lengths are given, and a comma after them.
func (c *Call) configured(tokens []syntax.Token, disabled map[*syntax.Token]int) (out []syntax.Token) {
	for len(tokens) > 0 {
		switch token, length := tokens[0], disabled[&tokens[0]]; {
		case length > 0:
			tokens = tokens[length:]
			if len(tokens) > 0 && tokens[0].Is(",") {
				tokens = tokens[1:]
			}
		case token.Is("#") && len(tokens) > 1 && tokens[1].Kind == syntax.Brackets:
			out, tokens = c.configuredAttr(out, token, tokens[1]), tokens[2:]
		default:
			if token.Group != nil {
				token.Group = &syntax.Group{Tokens: c.configured(token.Group.Tokens, disabled)}
			}
			out, tokens = append(out, token), tokens[1:]
		}
	}
	return out
}
