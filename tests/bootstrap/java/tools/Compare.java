import java.io.IOException;
import java.util.*;
import jdk.internal.org.objectweb.asm.Handle;
import jdk.internal.org.objectweb.asm.tree.*;

/**
 * Compare JC JAVAC: prints the methods, fields and constants that a top-level class uses in jc's output but not in javac's.
 * This finds a wrong overload or a wrongly folded constant in code that no test runs.
 */
public class Compare {
    /** Names from constructs that the two compilers translate differently. */
    static final String IMPLIED = ".*\\$.*|append|equals|getClass|hashCode|iterator|toString|valueOf|[a-z]+Value";

    static String use(AbstractInsnNode instruction) {
        if (instruction instanceof MethodInsnNode call) {
            return member(call.owner, call.name, call.desc);
        } else if (instruction instanceof FieldInsnNode field) {
            return member(field.owner, field.name, field.desc);
        } else if (instruction instanceof InvokeDynamicInsnNode site
                && site.bsmArgs.length > 1 && site.bsmArgs[1] instanceof Handle target) {
            return member(target.getOwner(), target.getName(), target.getDesc());
        } else if (instruction instanceof LdcInsnNode load && load.cst instanceof Number number) {
            return Set.of(0.0, 1.0, 2.0).contains(number.doubleValue()) ? "" : number.toString();
        }
        return "";
    }

    static String member(String owner, String name, String descriptor) {
        boolean isLocal = owner.matches(".*\\$[0-9].*") && name.equals("<init>") || descriptor.matches(".*\\$[0-9].*");
        return isLocal || owner.equals("java/lang/UnknownError") || name.matches(IMPLIED) ? "" : name + descriptor;
    }

    static Set<String> uses(String directory) throws IOException {
        Set<String> found = new TreeSet<>();
        for (ClassNode node : Frames.read(directory).values()) {
            String top = node.nestHostClass == null ? node.name : node.nestHostClass;
            node.fields.stream().filter(each -> each.value != null)
                    .forEach(each -> found.add(top + " " + each.name + "=" + each.value));
            node.methods.forEach(method -> method.instructions.forEach(each -> found.add(top + " " + use(each))));
        }
        found.removeIf(each -> each.endsWith(" ") || each.endsWith("<init>()V"));
        return found;
    }

    public static void main(String[] arguments) throws IOException {
        Set<String> extra = uses(arguments[0]);
        extra.removeAll(uses(arguments[1]));
        extra.forEach(System.out::println);
        System.exit(extra.isEmpty() ? 0 : 1);
    }
}
