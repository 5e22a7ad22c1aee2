import static java.util.stream.Collectors.*;

import java.util.*;
import java.util.function.*;
import java.util.stream.Stream;

/** Overloads, inference, lambdas and method references. Which overload runs shows the type that was inferred. */
public class Inference {
    static String kind(long x) { return "long "; }
    static String kind(Object x) { return "Object "; }
    static String kind(Number x) { return "Number "; }
    static String kind(Integer x) { return "Integer "; }
    static String kind(int... x) { return "spread "; }
    static String shape(Runnable x) { return "void "; }
    static String shape(IntSupplier x) { return "primitive "; }
    static <T> String shape(Supplier<T> x) { return "reference "; }
    static <T> T either(T one, T other) { return one; }
    static <T> String array(T... items) { return items.getClass().getSimpleName(); }

    public static void main(String[] arguments) {
        System.out.println(kind(1) + kind(1.0) + kind() + kind(either(1, 2)) + kind(either(1, 2.0)) + kind(either(1, "")));
        System.out.println(shape(() -> {}) + shape(() -> 1));
        System.out.println(shape("a"::trim) + shape("a"::length) + shape(() -> System.gc()));
        System.out.println(array("a") + array(1, 2.0) + array(new int[0]) + array());
        System.out.println(kind(Optional.of("abc").map(each -> each.length()).get()));
        Map<Integer, Set<Character>> groups = Stream.of("a", "bb", "cc")
                .collect(groupingBy(String::length, TreeMap::new,
                        mapping(each -> each.charAt(0), toCollection(TreeSet::new))));
        groups.entrySet().stream().sorted(Comparator.comparing(Map.Entry::getKey, Comparator.reverseOrder()))
                .flatMap(each -> each.getValue().stream()).forEach(System.out::println);
        Function<Long, Function<Integer, double[]>> curried = x -> x > 0 ? double[]::new : y -> new double[] {x * y};
        System.out.println(curried.apply(1L).apply(3).length + " " + curried.apply(-2L).apply(3)[0]);
        Object marked = (Runnable & Cloneable) () -> {};
        System.out.println(marked instanceof Cloneable);

        List<String> polluted = (List) List.of(1);
        Object unchecked = polluted.get(0);
        String missing = null;
        for (Runnable failing : List.<Runnable>of(() -> polluted.get(0).length(), () -> shape(missing::trim))) {
            try {
                failing.run();
            } catch (RuntimeException error) {
                System.out.println(unchecked + " " + error.getClass());
            }
        }
    }
}
