import java.util.List;

/** Jumps, switches, patterns and exception handlers. */
public class Control {
    enum Colour { RED, GREEN, BLUE }

    record Resource(String name) implements AutoCloseable {
        public void close() { throw new IllegalStateException(name); }
    }

    static String text = "field";

    static long leave(int way) {
        long result = way;
        outer: for (int i = 0; i < 2; i++) {
            try {
                try {
                    synchronized (Control.class) {
                        do {
                            if (way == 0) continue outer;
                            if (way == 1) break outer;
                            if (way <= 3) return result;
                            result /= way - 4;
                        } while (false);
                    }
                } catch (ArithmeticException | IllegalStateException error) {
                    System.out.print("inner ");
                } finally {
                    result += 10;
                    if (way == 3) throw new IllegalStateException();
                }
            } catch (RuntimeException error) {
                System.out.print("outer ");
            }
        }
        return result;
    }

    static String describe(Object value) {
        if (value instanceof Integer text && text > 1) return "number " + text;
        if (!(value instanceof String text) || text.isEmpty()) return text;
        switch (text) {
            case "Aa": text += " falls";
            default: text += " through"; break;
            case "BB":
        }
        return text;
    }

    public static void main(String[] arguments) {
        for (int way = 0; way < 6; way++) System.out.println(leave(way) + " " + Thread.holdsLock(Control.class));
        for (var value : List.of(1, 2, "", "Aa", "BB", "other")) System.out.println(describe(value));
        for (Colour colour : Colour.values()) {
            System.out.println(1 + switch (colour) {
                case RED, BLUE -> colour.ordinal();
                case GREEN -> { for (int i = 0; ; i++) if (i == 5) yield i / 2.0; }
            });
        }
        String set;
        if (switch (arguments.length) { case 0 -> (set = "set") != null; default -> false; }) System.out.println(set);
        try (var first = new Resource("first"); Resource none = null; var last = new Resource("last")) {
            throw new Exception("body");
        } catch (Exception error) {
            System.out.println(error + " " + List.of(error.getSuppressed()));
        }
    }
}
