import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.*;
import jdk.internal.org.objectweb.asm.ClassReader;
import jdk.internal.org.objectweb.asm.ClassWriter;
import jdk.internal.org.objectweb.asm.tree.ClassNode;

/** Frames DIR: adds stack maps to the class files in DIR, so that HotSpot can verify them. jc's stack sizes are kept. */
public class Frames extends ClassWriter {
    static final Map<String, String> superclasses = new HashMap<>();

    Frames() {
        super(COMPUTE_FRAMES);
    }

    static List<String> ancestors(String name) {
        List<String> found = new ArrayList<>();
        try {
            while (name != null) {
                found.add(name);
                name = superclasses.containsKey(name) ? superclasses.get(name) : new ClassReader(name).getSuperName();
            }
        } catch (IOException error) {
            throw new UncheckedIOException(name, error);
        }
        return found;
    }

    @Override
    protected String getCommonSuperClass(String one, String other) {
        return ancestors(one).stream().filter(ancestors(other)::contains).findFirst().get();
    }

    static ClassNode parse(byte[] bytes) {
        ClassNode node = new ClassNode();
        new ClassReader(bytes).accept(node, 0);
        return node;
    }

    static byte[] write(ClassNode node, ClassWriter writer) {
        node.accept(writer);
        return writer.toByteArray();
    }

    static Map<Path, ClassNode> read(String directory) throws IOException {
        Map<Path, ClassNode> classes = new TreeMap<>();
        for (Path path : Files.walk(Path.of(directory)).filter(each -> each.toString().endsWith(".class")).toList()) {
            classes.put(path, parse(Files.readAllBytes(path)));
        }
        return classes;
    }

    public static void main(String[] arguments) throws IOException {
        Map<Path, ClassNode> classes = read(arguments[0]);
        classes.values().forEach(node -> superclasses.put(node.name, node.superName));
        for (Path path : classes.keySet()) {
            ClassNode original = classes.get(path), framed = parse(write(original, new Frames()));
            for (int i = 0; i < framed.methods.size(); i++) {
                framed.methods.get(i).maxStack = original.methods.get(i).maxStack;
                framed.methods.get(i).maxLocals = original.methods.get(i).maxLocals;
            }
            Files.write(path, write(framed, new ClassWriter(0)));
        }
    }
}
