/** The input for a JNI header. */
public class Native {
    static final int SMALL = -1;
    static final long LARGE = 1L << 40;

    native void with_underscore(String text, Class<?> type, Exception error);
    static native int[] overloaded(long[][] rows, String text);
    static native <T> T overloaded(boolean flag);

    public static void main(String[] arguments) {
        System.out.println(SMALL + LARGE);
    }
}
