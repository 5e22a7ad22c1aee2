import java.lang.reflect.Field;
import org.codehaus.plexus.component.annotations.Component;
import org.codehaus.plexus.component.annotations.Requirement;

/** Prints the entries of Plexus's components.xml for the classes that are named as arguments. */
class Components {
    public static void main(String[] names) throws ClassNotFoundException {
        for (String name : names) {
            describe(Class.forName(name, false, Components.class.getClassLoader()));
        }
    }

    static void describe(Class<?> type) {
        Component component = type.getAnnotation(Component.class);
        System.out.println("<component>");
        element("role", component.role().getName());
        element("role-hint", component.hint());
        element("implementation", type.getName());
        element("instantiation-strategy", component.instantiationStrategy());
        System.out.println("<requirements>");
        for (Class<?> owner = type; owner != null; owner = owner.getSuperclass()) {
            for (Field field : owner.getDeclaredFields()) {
                describe(field);
            }
        }
        System.out.println("</requirements></component>");
    }

    static void describe(Field field) {
        Requirement requirement = field.getAnnotation(Requirement.class);
        if (requirement == null) {
            return;
        }
        System.out.println("<requirement>");
        element("role", (requirement.role() == Object.class ? field.getType() : requirement.role()).getName());
        element("role-hint", requirement.hint());
        element("field-name", field.getName());
        element("optional", String.valueOf(requirement.optional()));
        System.out.println("</requirement>");
    }

    static void element(String name, String text) {
        if (!text.isEmpty()) {
            System.out.println("<" + name + ">" + text + "</" + name + ">");
        }
    }
}
