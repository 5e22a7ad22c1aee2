"""The compiler's only error."""


class CompileError(Exception):
    """Something that jc cannot compile. If the line is 0, the enclosing statement supplies it."""

    def __init__(self, message: str, line: int = 0) -> None:
        super().__init__(message)
        self.line = line
