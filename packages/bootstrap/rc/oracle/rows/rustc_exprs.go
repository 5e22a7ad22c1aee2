// This file turns the expressions and patterns of rustc's dump into nodes.

package rows

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
)

// forms gives each kind of expression its name in the rows, its fields with operands, and its field with a detail.
var forms = map[string]struct{ kind, operands, detail string }{
	"Adt":             {"construct", "fields base", "variant_index"},
	"Array":           {"array", "fields", ""},
	"Assign":          {"assign", "lhs rhs", ""},
	"AssignOp":        {"assign", "lhs rhs", "op"},
	"Binary":          {"binary", "lhs rhs", "op"},
	"Block":           {"", "block", ""},
	"Borrow":          {"borrow", "arg", ""},
	"Break":           {"break", "value", ""},
	"Call":            {"call", "args fun", ""},
	"Cast":            {"cast", "source", ""},
	"Closure":         {"closure", "", ""},
	"ConstBlock":      {"const-block", "", ""},
	"ConstParam":      {"constant", "", ""},
	"Continue":        {"continue", "", ""},
	"Deref":           {"deref", "arg", ""},
	"Field":           {"field", "lhs", "name"},
	"If":              {"if", "cond then else_opt", ""},
	"Index":           {"index", "lhs index", ""},
	"Let":             {"let", "expr pat", ""},
	"Literal":         {"literal", "", ""},
	"LogicalOp":       {"binary", "lhs rhs", "op"},
	"Loop":            {"loop", "body", ""},
	"Match":           {"match", "scrutinee arms", ""},
	"NamedConst":      {"constant", "", ""},
	"NeverToAny":      {"coerce", "source", ""},
	"NonHirLiteral":   {"literal", "", ""},
	"PointerCoercion": {"coerce", "source", "cast"},
	"RawBorrow":       {"borrow", "arg", ""},
	"Repeat":          {"repeat", "value", ""},
	"Return":          {"return", "value", ""},
	"StaticRef":       {"static-address", "", ""},
	"ThreadLocalRef":  {"static-address", "", ""},
	"Tuple":           {"tuple", "fields", ""},
	"Unary":           {"unary", "arg", "op"},
	"UpvarRef":        {"variable", "", ""},
	"VarRef":          {"variable", "", ""},
	"ZstLiteral":      {"function", "", ""},
}

// tables says into which list a number such as e12 points.
var tables = map[string]string{"a": "arms", "b": "blocks", "e": "exprs", "s": "stmts"}

// follow returns the expressions and patterns in a value.
func (d *dump) follow(v *value) (nodes []*node) {
	if table := tables[strings.TrimRight(v.text, "0123456789")]; table != "" {
		index, _ := strconv.Atoi(v.text[1:])
		v = d.thir.field(table).parts[index]
	}
	switch v.text {
	case "Expr":
		return []*node{d.expr(v)}
	case "Pat":
		return d.pattern(v)
	case "Stmt":
		return d.followFields(v.field("kind"), "expr initializer pattern else_block")
	case "Arm", "Block", "FieldExpr", "FieldPat", "FruInfo", "Param":
		return d.followFields(v, "pat pattern guard body stmts expr base")
	}
	for _, part := range v.parts {
		nodes = append(nodes, d.follow(part)...)
	}
	return nodes
}

func (d *dump) followFields(v *value, labels string) (nodes []*node) {
	for label := range strings.FieldsSeq(labels) {
		nodes = append(nodes, d.follow(v.field(label))...)
	}
	return nodes
}

func (d *dump) typeOf(v *value) string {
	text := v.field("ty").String()
	if d.types[text] == "" {
		d.types[text] = reduceType(text)
	}
	return d.types[text]
}

func (d *dump) expr(v *value) *node {
	kind := v.field("kind")
	switch kind.text {
	case "Scope", "Use", "ValueTypeAscription", "PlaceTypeAscription":
		return d.followFields(kind, "value source")[0]
	}
	form, known := forms[kind.text]
	if !known {
		form.kind = kind.text // No row of ours agrees with it.
	}
	n := &node{operands: d.followFields(kind, form.operands)}
	n.Kind, n.Type, n.Position = form.kind, d.typeOf(v), position(v)
	if form.detail != "" {
		n.Detail = strings.TrimSuffix(kind.field(form.detail).text, "Assign")
	}
	if n.Kind == "function" && v.field("ty").text != "FnDef" {
		n.Kind, n.Detail = "construct", "0" // `Self` as the value of a unit struct.
	}
	d.addDetails(n, kind)
	return n.simplified()
}

func (d *dump) addDetails(n *node, kind *value) {
	switch kind.text {
	case "Adt":
		for _, field := range kind.field("fields").parts {
			n.Detail += " ." + field.field("name").text
		}
	case "Borrow":
		n.Detail = borrow(false, kind.field("borrow_kind").text == "Mut")
	case "RawBorrow":
		n.Detail = borrow(true, kind.field("mutability").text == "Mut")
	case "Closure":
		d.closure(n, kind)
	case "ConstBlock":
		d.nest(n, kind.field("did").text)
	case "ConstParam":
		n.Detail = reduceType(kind.field("param").text)
	case "NamedConst":
		n.Detail = applied(defPath(kind.field("def_id").text), reduceTypes(kind.field("args").String()))
	case "Literal":
		n.Detail = when(kind.field("neg").text == "true", "-") + reduceLiteral(kind.field("lit").field("node"))
	case "NonHirLiteral":
		number, _ := strconv.ParseUint(kind.field("lit").text, 0, 64)
		n.Detail, n.computed = fmt.Sprint(number), true
	case "NeverToAny":
		n.Detail = kind.text
	case "StaticRef", "ThreadLocalRef":
		n.Detail = defPath(kind.parts[len(kind.parts)-1].text)
	case "VarRef", "UpvarRef":
		n.variable = kind.parts[len(kind.parts)-1].String()
	}
}

func (d *dump) nest(n *node, id string) {
	d.nested[id] = true
	n.operands = append(n.operands, d.body(id))
}

// closure reads the kind from the third argument from the end, where rustc encodes it as an integer type.
func (d *dump) closure(n *node, kind *value) {
	d.nest(n, kind.field("closure_id").text)
	args := kind.field("args").parts[0].parts
	n.Detail = map[string]string{"i8": "Fn", "i16": "FnMut", "i32": "FnOnce"}[args[len(args)-3].text]
	for _, upvar := range kind.field("upvars").parts {
		index, _ := strconv.Atoi(upvar.text[1:])
		mode := "move"
		if taken := d.thir.field("exprs").parts[index].field("kind"); taken.text == "Borrow" {
			mode, upvar = borrow(false, taken.field("borrow_kind").text == "Mut"), taken.field("arg")
		}
		n.operands = append(n.operands, capture(n, mode, d.follow(upvar)[0]))
	}
}

func (d *dump) pattern(v *value) []*node {
	if v.field("extra").field("expanded_const").text == "Some" {
		return nil
	}
	kind := v.field("kind")
	n := &node{operands: d.followFields(kind, "subpattern subpatterns prefix slice suffix pats")}
	n.Position = position(v)
	switch kind.text {
	case "Binding":
		mode := "move"
		if byRef := kind.field("mode").parts[0]; byRef.text == "Yes" {
			mode = borrow(false, byRef.parts[1].text == "Mut")
		}
		n.Fact = Fact{"binding", mode + " ", d.typeOf(kind)}
		n.Name, n.variable = strings.Trim(kind.field("name").text, `"`), kind.field("var").String()
	case "Variant":
		n.Fact = Fact{"variant", kind.field("variant_index").text, d.typeOf(v)}
	}
	return []*node{n}
}

func reduceLiteral(v *value) string {
	content := v.parts[0]
	switch v.text {
	case "Int":
		return content.parts[0].text
	case "Float":
		return unescape(content.text)
	case "Char":
		return fmt.Sprint([]rune(unescape(content.text))[0])
	case "Str":
		return quote(unescape(content.text))
	case "ByteStr", "CStr":
		var bytes []byte
		for _, part := range content.parts {
			number, _ := strconv.Atoi(part.text)
			bytes = append(bytes, byte(number))
		}
		return quote(string(bytes))
	}
	return content.text
}

var escape = regexp.MustCompile(`\\(u\{\w+\}|.)`)

// unescape decodes a quoted string or character.
func unescape(quoted string) string {
	return escape.ReplaceAllStringFunc(quoted[1:len(quoted)-1], func(sequence string) string {
		var character rune
		if _, err := fmt.Sscanf(sequence, `\u{%x}`, &character); err == nil {
			return string(character)
		}
		if i := strings.IndexByte("0nrt", sequence[1]); i >= 0 {
			return "\x00\n\r\t"[i : i+1]
		}
		return sequence[1:]
	})
}
