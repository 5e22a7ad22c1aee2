package sun.nio.cs;

import java.nio.charset.Charset;
import java.nio.charset.spi.CharsetProvider;
import java.util.Iterator;
import java.util.List;

/** Provides only ASCII, Latin-1 and UTF-8. */
public class StandardCharsets extends CharsetProvider {
    public Charset charsetForName(String name) {
        return switch (name) {
            case "US-ASCII", "us-ascii", "ASCII", "ascii", "ANSI_X3.4-1968" -> US_ASCII.INSTANCE;
            case "ISO-8859-1", "iso-8859-1", "8859_1" -> ISO_8859_1.INSTANCE;
            case "UTF-8", "utf-8", "UTF8" -> UTF_8.INSTANCE;
            default -> null;
        };
    }

    public Iterator<Charset> charsets() {
        return List.<Charset>of(US_ASCII.INSTANCE, ISO_8859_1.INSTANCE, UTF_8.INSTANCE).iterator();
    }

    static String[] aliases_CESU_8() { return null; }
    static String[] aliases_GB18030() { return null; }
    static String[] aliases_ISO_8859_1() { return null; }
    static String[] aliases_US_ASCII() { return null; }
    static String[] aliases_UTF_8() { return null; }
    static String[] aliases_UTF_16() { return null; }
    static String[] aliases_UTF_16BE() { return null; }
    static String[] aliases_UTF_16LE() { return null; }
    static String[] aliases_UTF_16LE_BOM() { return null; }
    static String[] aliases_UTF_32() { return null; }
    static String[] aliases_UTF_32BE() { return null; }
    static String[] aliases_UTF_32BE_BOM() { return null; }
    static String[] aliases_UTF_32LE() { return null; }
    static String[] aliases_UTF_32LE_BOM() { return null; }
}
