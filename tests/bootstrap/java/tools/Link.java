import java.io.BufferedReader;
import java.io.InputStreamReader;

/** Links, and so verifies, the classes that are named on standard input. */
public class Link {
    public static void main(String[] arguments) throws Exception {
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in));
        int status = 0;
        for (String name; (name = input.readLine()) != null; ) {
            try {
                Class.forName(name, false, Link.class.getClassLoader()).getDeclaredConstructors();
            } catch (LinkageError error) {
                System.out.println(error);
                status = 1;
            }
        }
        System.exit(status);
    }
}
