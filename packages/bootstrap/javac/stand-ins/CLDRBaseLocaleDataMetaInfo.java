package sun.util.cldr;

import java.util.Locale;
import java.util.Map;

/** There is no CLDR data. */
class CLDRBaseLocaleDataMetaInfo {
    String availableLanguageTags(String category) { return ""; }
    Map<String, String> getLanguageAliasMap() { return Map.of(); }
    Map<Locale, String[]> parentLocales() { return Map.of(); }
    Map<String, String> tzCanonicalIDs() { return Map.of(); }
}
