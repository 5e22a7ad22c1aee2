package sun.util.locale.provider;

/** English is the only locale. */
class BaseLocaleDataMetaInfo {
    static String getSupportedLocaleString(String category) { return " en en-US "; }
}
