import java.util.*;
import java.util.function.Supplier;

/** Nested classes, captured variables, initialization, bridges, enums and records. */
public class Classes extends ArrayList<String> {
    abstract static class Early {
        Early(Object note) { System.out.println(note + " " + peek()); }
        abstract Object peek();
    }

    class Inner extends Early {
        int late = 5;
        Inner() { this(1L); }
        Inner(long number) { super(new Object() { public String toString() { return number + get(0); } }); }
        String peek() { return late + " " + modCount++ + Classes.super.toString(); }
    }

    static class Detached extends Inner {
        Detached(Classes outer) { outer.super(2); }
    }

    static class Plain { public String get() { return "inherited"; } }
    static class Bridged extends Plain implements Supplier<String> {}
    abstract static class Promised { public abstract String get(); }
    abstract static class Joined extends Promised implements Supplier<String> {}
    interface Named { default String name() { return "default"; } }

    enum Operation implements Named {
        PLUS("+") { int apply(int x) { return x + 1; } }, SAME;
        final String sign;
        Operation(String... signs) { sign = Named.super.name() + signs.length; }
        int apply(int x) { return x; }
    }

    record Point<T>(int x, double y, T label) {
        Point { x = Math.abs(x); }
        Point() { this(-1, Double.NaN, null); }
    }

    public String toString() { return "overridden"; }

    public static void main(String[] arguments) {
        Classes outer = new Classes();
        outer.add("a");
        System.out.println(outer.new Inner() {}.peek() + new Detached(outer).peek());
        long captured = arguments.length + 40;
        class Counter extends Early {
            Counter() { super("local"); }
            Long peek() { return captured; }
            Supplier<Counter> again() {
                return () -> new Counter() { Long peek() { return super.peek() + arguments.length + 2; } };
            }
        }
        new Counter().again().get();
        Supplier<?> bridged = new Bridged(), joined = new Joined() { public String get() { return "joined"; } };
        System.out.println(joined.get());
        System.out.println(bridged.get() + Counter.class.getSimpleName() + Inner.class.getDeclaringClass());
        for (Operation each : EnumSet.allOf(Operation.class)) System.out.println(each + each.sign + each.apply(1));
        System.out.println(new Point<>() + " " + new Point<>().equals(new Point<>()) + Operation.valueOf("SAME"));
    }
}
