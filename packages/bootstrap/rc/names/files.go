// Finding and reading the files of modules.

package names

import (
	"os"
	"path/filepath"
	"slices"

	"rc/expand"
	"rc/syntax"
)

// directory says where the files of a module's children are.
type directory struct {
	path string   // What `#[path]` is relative to.
	stem string   // At the top of a file `a.rs` that is not a root, other children are in `a/` below that.
	open []string // The files of the modules around it.
}

// enter reads a module's file if it has one, and returns the directory for its children.
func (d *directory) enter(item *syntax.Item, config *expand.Config) *directory {
	path, explicit := item.Attrs.Value("path")
	if !explicit {
		path = filepath.Join(d.stem, item.Name.Name)
	}
	if !filepath.IsAbs(path) {
		path = filepath.Join(d.path, path)
	}
	if item.Kind.(*syntax.ModItem).Inline {
		return &directory{path: path, open: d.open}
	}
	stem := ""
	if !explicit {
		if _, err := os.Stat(filepath.Join(path, "mod.rs")); err == nil {
			path = filepath.Join(path, "mod.rs")
		} else {
			path, stem = path+".rs", item.Name.Name
		}
	}
	if slices.Contains(d.open, path) {
		syntax.Fail(item, "the module in %s contains itself", path)
	}
	p := fileParser(item, syntax.AddFile(path, expand.ReadFile(item, path)), config)
	parseModule(item, p.InnerAttrs(), p)
	return &directory{filepath.Dir(path), stem, append(slices.Clip(d.open), path)}
}

func fileParser(item *syntax.Item, file *syntax.File, config *expand.Config) *syntax.Parser {
	return syntax.NewParser(syntax.Lex(file, config.Edition), item.Span, config)
}

// parseModule reads the rest of a file, after its inner attributes. rc runs no macro among those.
func parseModule(item *syntax.Item, inner syntax.Attrs, p *syntax.Parser) {
	item.Attrs = append(item.Attrs, inner...)
	if !item.Attrs.Has("cfg") {
		expand.RequireInert(inner, nil)
		item.Kind.(*syntax.ModItem).Items = p.Items()
	}
}
