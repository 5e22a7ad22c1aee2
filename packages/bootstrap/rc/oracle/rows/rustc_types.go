// This file reduces the types in rustc's dump to the form that our_types.go gives.

package rows

import (
	"regexp"
	"slices"
	"strings"
)

// split cuts text at each separator that is outside all brackets.
func split(text, separator string) []string {
	var parts []string
	depth, start := 0, 0
	for i := 0; i < len(text); i++ {
		switch {
		case depth == 0 && strings.HasPrefix(text[i:], separator):
			parts, start = append(parts, text[start:i]), i+len(separator)
			i = start - 1
		case strings.HasPrefix(text[i:], "->"):
			i++
		case strings.IndexByte("([{<", text[i]) >= 0:
			depth++
		case strings.IndexByte(")]}>", text[i]) >= 0:
			depth--
		}
	}
	return append(parts, text[start:])
}

// entries returns what stands between the first bracket and the last one, cut at commas and without labels.
func entries(text string) []string {
	inside := strings.Trim(text[strings.IndexAny(text, "([{<")+1:len(text)-1], " ,")
	if inside == "" {
		return nil
	}
	parts := split(inside, ", ")
	for i, part := range parts {
		if rest, found := strings.CutPrefix(part[wordLength(part):], ": "); found {
			parts[i] = rest
		}
	}
	return parts
}

// defPath returns the names in the first `DefId(0:1 ~ core[ab12]::a::{impl#0}::b)` of text: core::a::b.
func defPath(text string) string {
	_, path, _ := strings.Cut(text, " ~ ")
	path, _, _ = strings.Cut(path, ")")
	var names []string
	for segment := range strings.SplitSeq(path, "::") {
		if n := wordLength(segment); n > 0 {
			names = append(names, segment[:n])
		}
	}
	return strings.Join(names, "::")
}

func lastSegment(path string) string {
	segments := split(path, "::")
	return strings.TrimPrefix(segments[len(segments)-1], "r#")
}

func lastName(path string) string {
	segment := lastSegment(path)
	return segment[:wordLength(segment)]
}

// reduceTypes reduces a list in brackets, and drops its lifetimes.
func reduceTypes(list string) []string {
	var reduced []string
	for _, entry := range entries(list) {
		if entry[0] != '\'' || strings.HasSuffix(entry, "'") {
			reduced = append(reduced, reduceType(entry))
		}
	}
	return reduced
}

var typedNumber = regexp.MustCompile(`^(-?\d+)_[iu]`)

func reduceType(text string) string {
	n := wordLength(text)
	switch text[:min(n+1, len(text))] {
	case "&":
		_, pointee, _ := strings.Cut(text[len(split(text, " ")[0]):], " ")
		return "&" + reduceType(pointee)
	case "*", "mut ", "const ":
		return text[:n+1] + reduceType(text[n+1:])
	case "(":
		return tuple(reduceTypes(text))
	case "[":
		parts := split(text[1:len(text)-1], "; ")
		for i := range parts {
			parts[i] = reduceType(parts[i])
		}
		return "[" + strings.Join(parts, "; ") + "]"
	case "impl ":
		return "impl"
	case "dyn ":
		return reduceDyn(split(text, " ")[1])
	case "Binder ":
		return reduceSignature(entries(text)[0])
	case "FnDef(":
		return applied(defPath(text), reduceTypes(entries(text)[1]))
	case "Alias(":
		alias := entries(entries(text)[0])
		return applied(defPath(alias[1]), reduceTypes(alias[0]))
	case "Foreign(":
		return lastName(defPath(text))
	case "Closure(", "Coroutine(", "CoroutineClosure(", "UnevaluatedConst ", "pattern_type!":
		return "{" + text[:n] + "}"
	case "!", "'":
		return text
	}
	if number := typedNumber.FindStringSubmatch(text); number != nil {
		return number[1]
	}
	if strings.HasSuffix(text, ">") {
		return applied(lastName(text), reduceTypes(lastSegment(text)))
	}
	return lastName(text)
}

func reduceSignature(text string) string {
	head := split(text, " -> ")[0]
	result := "()"
	if head != text {
		result = reduceType(text[len(head+" -> "):])
	}
	qualifiers, params, _ := strings.Cut(head, "fn(")
	unsafe, foreign := strings.Contains(qualifiers, "unsafe"), strings.Contains(qualifiers, "extern")
	return signature(unsafe, foreign, reduceTypes("("+strings.Replace(params, "...)", ")", 1)), result)
}

func reduceDyn(list string) string {
	var bounds []string
	for _, binder := range entries(list) {
		switch bound := entries(binder)[0]; bound[:wordLength(bound)] {
		case "Trait":
			bounds = append(bounds, lastName(entries(bound)[0]))
		case "Projection":
			term := entries(entries(bound)[0])[2]
			bounds = append(bounds, lastName(defPath(bound))+" = "+reduceTypes(term)[0])
		default:
			bounds = append(bounds, lastName(defPath(bound)))
		}
	}
	return dyn(bounds)
}

func tuple(elements []string) string { return "(" + strings.Join(elements, ", ") + ")" }

func applied(name string, args []string) string {
	if len(args) == 0 {
		return name
	}
	return name + "<" + strings.Join(args, ", ") + ">"
}

func signature(unsafe, foreign bool, params []string, result string) string {
	return when(unsafe, "unsafe ") + when(foreign, "extern ") + "fn" + tuple(params) + " -> " + result
}

func dyn(bounds []string) string {
	slices.Sort(bounds)
	return "dyn " + strings.Join(bounds, " + ")
}

func when(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}
