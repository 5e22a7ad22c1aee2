// Finding and reading the files of modules.

package names

import (
	"os"
	"path/filepath"

	"rc/expand"
	"rc/syntax"
)

// directory says where the files of a module's children are.
type directory struct {
	path string // What `#[path]` is relative to.
	stem string // At the top of a file `a.rs` that is not a root, other children are in `a/` below that.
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
		return &directory{path: path}
	}
	stem := ""
	if !explicit {
		if _, err := os.Stat(filepath.Join(path, "mod.rs")); err == nil {
			path = filepath.Join(path, "mod.rs")
		} else {
			path, stem = path+".rs", item.Name.Name
		}
	}
	parseModule(item, syntax.AddFile(path, expand.ReadFile(item, path)), config)
	return &directory{filepath.Dir(path), stem}
}

func parseModule(item *syntax.Item, file *syntax.File, config *expand.Config) {
	p := syntax.NewParser(syntax.Lex(file, config.Edition), item.Span, config)
	if item.Attrs = append(item.Attrs, p.InnerAttrs()...); !item.Attrs.Has("cfg") {
		item.Kind.(*syntax.ModItem).Items = p.Items()
	}
}
