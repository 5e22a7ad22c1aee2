"""jc: the Java compiler that compiles javac. docs/bootstrap/java.md lists the files in reading order."""
