/** Literals, constant folding, conversions and operators. */
public class Numbers {
    static final int SHIFTED = -17 >>> 28 << 33;
    static final String TEXT = "a" + 1 + 'b' + true + (char) 65 + (SHIFTED > 0 ? 2L : 'c');
    static long wide = 7;
    static int calls;

    static void show(Object... values) {
        for (Object value : values) System.out.print(value + ":" + value.getClass().getSimpleName() + " ");
        System.out.println();
    }

    public static void main(String[] arguments) {
        show(0xFFFF_FFFF, 017, 0b101L, -2147483648, 0x1.8p1, 1e-45f, .5);
        show(1.00000017881393421514957253748434595763683319091796875001f);
        show(-7 / 2, -7 % 2, 1 / -0.0, 0f / 0, -5.5 % 2, (int) 1e20, (char) -1 + 0, (byte) 300.7, (long) Double.NaN, ~5L);
        show(SHIFTED, TEXT, TEXT == "a1btrueA2", "\0\177\s\u00e9\\u0041😀".chars().sum(), """
              one \
            two\t
            """);
        for (double x : new double[] {-1.5, 0, 3e10, Double.NaN}) {
            show(x < 0, x <= 0, !(x > 0), x >= 0, x != x, -x, (byte) x, (char) x + 0, (float) x % 7, (long) x >> 65L);
        }
        byte small = 127;
        Character letter = 'a';
        long[] longs = {1, 2};
        Integer[] boxes = {1000};
        Object text = "x";
        show(small++, small, small >>>= 1, small *= 1.5, letter++, ++letter, wide--, wide <<= 2, text += "y");
        show(longs[calls++]++, longs[calls++] += 0.9, longs[0], calls, boxes[0]--, boxes[0] == 999);
        boolean yes = arguments.length == 0;
        show(yes ? 'a' : 0, yes ? 'a' : calls, yes ? boxes[0] : 1f, yes ? small : (short) 1, yes ? 1 : "s", yes ^ true);
        show((long) (Object) 5L, (double) boxes[0], new int[2][3][].length, 1 + 2 + "a" + 1 + null + small);
    }
}
