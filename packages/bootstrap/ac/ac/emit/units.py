"""The C file of a library unit, and the one that elaborates a whole program (RM 10.2)."""

from __future__ import annotations

from ac.check.library import Part, Unit
from ac.emit import statements
from ac.emit.elaboration import Uses
from ac.emit.file import File, indented
from ac.errors import CompileError
from ac.model.entities import Subprogram

MAIN = """
__attribute__((weak)) int gnat_argc, gnat_exit_status;
__attribute__((weak)) char **gnat_argv, **gnat_envp;

int main(int argc, char **argv, char **envp)
{{
  extern {result} {symbol}(void);
  extern void ac_enlarge_stack(void);
  ac_enlarge_stack();
  gnat_argc = argc, gnat_argv = argv, gnat_envp = envp;
  adainit();
  {assignment}{symbol}();
  return gnat_exit_status;
}}
"""


def elaboration_symbol(unit: Unit, part: Part) -> str:
    return unit.name.replace(".", "__") + ("___elabs" if part is unit.specification else "___elabb")


def translate(unit: Unit, body: Part, uses: Uses) -> str:
    c = File()
    for part in unit.specification, body:
        c.used, c.defined = set(), {}
        with c.capture() as lines, c.block(f"void {elaboration_symbol(unit, part)}(void)"):
            statements.sequence(c, part.statements)
        c.definitions += indented(lines)
        uses.by[part] = c.used
        uses.by.update(c.defined.items())
        # A part whose elaboration does nothing need not come before its users.
        if any(line not in ("{", "}") for line in lines[1:]):
            uses.home |= dict.fromkeys(c.defined, part)
    return c.text()


def binder(order: list[tuple[Unit, Part]], main: Unit | None) -> str:
    symbols = [elaboration_symbol(*each) for each in order]
    lines = [f"void {each}(void);" for each in symbols]
    lines += [
        "",
        "void adainit(void)",
        "{",
        *(f"  {each}();" for each in symbols),
        "}",
        "",
        "void adafinal(void) {}",
        "",
    ]
    if main:
        if not isinstance(main.entity, Subprogram) or main.entity.parameters:
            raise CompileError(f"{main.name} is not a subprogram without parameters")
        result, assignment = ("int", "gnat_exit_status = ") if main.entity.result else ("void", "")
        lines.append(MAIN.format(result=result, symbol=main.entity.symbol, assignment=assignment))
    return "\n".join(lines)
