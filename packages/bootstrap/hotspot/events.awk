# Turns JFR's metadata.xml into event classes that do nothing. HotSpot names them even when it is built without JFR.
function name() {
    match($0, / name="[^"]*/)
    return substr($0, RSTART + 7, RLENGTH - 7)
}

BEGIN {
    RS = "<"
    print "#include \"oops/klass.hpp\""
    print "#include \"jfr/utilities/jfrTypes.hpp\""
    print "#include \"utilities/ticks.hpp\""
    print "#define IGNORING template <typename... Arguments>"
    print "struct IgnoredEvent {"
    print "  IGNORING IgnoredEvent(Arguments...) {}"
    print "  IGNORING static void commit(Arguments...) {}"
    print "  IGNORING void set_starttime(Arguments...) {}"
    print "  IGNORING void set_endtime(Arguments...) {}"
    print "  static bool is_enabled() { return false; }"
    print "  static bool is_started() { return false; }"
    print "  static bool should_commit() { return false; }"
}
$1 == "Event" { print "};\nstruct Event" name() " : IgnoredEvent {\n  using IgnoredEvent::IgnoredEvent;" }
$1 == "Type" { print "};\nstruct JfrStruct" name() " {" }
$1 == "Field" { print "  IGNORING void set_" name() "(Arguments...) {}" }
END { print "};" }
