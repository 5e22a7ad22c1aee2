// Copying the text of a function into its caller.
//
//	fn g(a: u8, b: u8) -> u8 { a - b }    %3 = sub i8 %a1, %a2; ret i8 %3
//	fn f(x: u8) -> u8 { g(x, 7) }         %2 = call i8 @g(i8 %a1, i8 7); ret i8 %2
//	f, afterwards                         %2 = sub i8 %a1, 7; ret i8 %2
//
// rustc does the like on MIR, in `inline_call` and its `Integrator` (rustc_mir_transform/src/inline.rs). Only the
// program's meaning must match, not the choice of calls. The text is cut, not parsed, so function.go must keep to
// these rules, which nothing checks:
//
//   - A line is one instruction or label, without indentation, and there are no phi nodes.
//   - A register is defined above its uses, so a call's result is renamed before it is read.
//   - `%` and `@` always begin a name, unless they are inside a quoted one. Strings are in symbols of their own.
//   - The name of a function that rc defines has no parenthesis, and no block is called `back`.
//   - Exactly the lines that begin with slotPrefix are allocas. They move to the top, and so out of any loop.

package llvm

import (
	"slices"
	"strconv"
	"strings"
)

// functionText is a function's definition without its name.
type functionText struct{ result, params, body string }

const (
	beforeResult = "define dso_local "
	beforeBody   = ") #0 {\n"
)

func (t functionText) define(name string) string {
	return beforeResult + t.result + " @" + name + "(" + t.params + beforeBody + t.body + "}\n"
}

// parseFunction is the inverse of define.
func parseFunction(definition string) (t functionText) {
	t.result, definition, _ = strings.Cut(strings.TrimPrefix(definition, beforeResult), " @")
	_, definition, _ = strings.Cut(definition, "(")
	t.params, t.body, _ = strings.Cut(strings.TrimSuffix(definition, "}\n"), beforeBody)
	return t
}

// parseList is the inverse of list, for scalars. A constant can have commas between parentheses.
func parseList(text string) (registers []register) {
	for start, end, depth := 0, 0, 0; start < len(text); end++ {
		switch {
		case end == len(text) || text[end] == ',' && depth == 0:
			kind, name, _ := strings.Cut(text[start:end], " ")
			registers, start = append(registers, register{kind, name}), end+len(", ")
		case text[end] == '(':
			depth++
		case text[end] == ')':
			depth--
		}
	}
	return registers
}

// splicer writes functions anew, one after another, and reuses its buffers.
type splicer struct {
	symbols     map[string]*rewritten // By name.
	callee      renaming
	slots, code []byte
	uses        []*Symbol
	lastName    int
}

// renaming maps the registers and labels of one copied body, without their `%`, to operands of the new function.
type renaming map[string]string

// expand inlines the calls in a function, and lists the symbols that it then uses.
func (s *splicer) expand(t functionText) (functionText, []*Symbol) {
	s.slots, s.code, s.uses, s.lastName = s.slots[:0], s.code[:0], s.uses[:0], 0
	names := renaming{}
	t.params = string(s.rename(nil, t.params, names))
	for line := range strings.Lines(t.body) {
		if !s.inlineCall(line, names) {
			s.copyLine(line, names)
		}
	}
	t.body = string(s.slots) + string(s.code)
	return t, slices.Clone(s.uses)
}

// inlineCall replaces a line by the body of the function that it calls, if it can.
func (s *splicer) inlineCall(line string, names renaming) bool {
	target, call, _ := strings.Cut(line, "call ")
	result, call, _ := strings.Cut(call, " @")
	name, operands, _ := strings.Cut(call, "(")
	callee := s.symbols[name]
	if callee == nil || !callee.inlinable || result != callee.text.result {
		return false
	}
	params, args := parseList(callee.text.params), parseList(strings.TrimSuffix(operands, ")\n"))
	if !slices.EqualFunc(params, args, func(a, b register) bool { return a.kind == b.kind }) {
		return false // The call is through a transmuted pointer.
	}
	clear(s.callee)
	for i, param := range params {
		s.callee[param.text[1:]] = string(s.rename(nil, args[i].text, names))
	}
	if value := s.copyBody(callee.text.body, s.callee); target != "" {
		names[strings.TrimSuffix(target[1:], " = ")] = value
	}
	return true
}

// copyBody copies a body that has one `ret`, and returns that instruction's operand.
func (s *splicer) copyBody(body string, names renaming) (value string) {
	for line := range strings.Lines(body) {
		returned, returns := strings.CutPrefix(line, "ret ")
		if !returns {
			s.copyLine(line, names)
			continue
		}
		_, value, _ = strings.Cut(strings.TrimSuffix(returned, "\n"), " ")
		if !strings.HasSuffix(body, line) {
			s.copyLine("br label %back\n", names)
		}
	}
	if names["back"] != "" {
		s.copyLine("back:\n", names)
	}
	return string(s.rename(nil, value, names))
}

func (s *splicer) copyLine(line string, names renaming) {
	if label, isLabel := strings.CutSuffix(line, ":\n"); isLabel {
		s.code = append(append(s.code, s.local(label, names)[1:]...), ":\n"...)
	} else if strings.HasPrefix(line, slotPrefix) {
		s.slots = s.rename(s.slots, line, names)
	} else {
		s.code = s.rename(s.code, line, names)
	}
}

// rename appends a text with new names for its registers, labels and symbols.
func (s *splicer) rename(out []byte, text string, names renaming) []byte {
	done := 0
	for i := 0; i < len(text); i++ {
		if text[i] != '%' && text[i] != '@' {
			continue
		}
		name := leadingName(text[i+1:])
		if out = append(out, text[done:i]...); text[i] == '%' {
			out = append(out, s.local(name, names)...)
		} else {
			out = append(append(out, '@'), s.global(name)...)
		}
		i += len(name)
		done = i + 1
	}
	return append(out, text[done:]...)
}

// leadingName returns the name with which a text begins. All that can follow a name precedes the full stop in ASCII.
func leadingName(text string) string {
	if text[0] == '"' {
		return text[:strings.IndexByte(text[1:], '"')+2]
	}
	end := 0
	for end < len(text) && text[end] >= '.' {
		end++
	}
	return text[:end]
}

// local keeps the letters of a name, and gives it a new number.
func (s *splicer) local(name string, names renaming) string {
	renamed, known := names[name]
	if !known {
		s.lastName++
		renamed = "%" + strings.TrimRight(name, "0123456789") + strconv.Itoa(s.lastName)
		names[name] = renamed
	}
	return renamed
}

func (s *splicer) global(name string) string {
	used := s.symbols[name]
	if used == nil { // One of LLVM's intrinsics.
		return name
	}
	s.uses = append(s.uses, used.standIn)
	return used.standIn.Name
}
