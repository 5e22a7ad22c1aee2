package sun.util.locale;

import java.util.Map;

/** Only for compiling LocaleMatcher, which does not run. */
class LocaleEquivalentMaps {
    static Map<String, String> singleEquivMap, regionVariantEquivMap;
    static Map<String, String[]> multiEquivsMap;
}
