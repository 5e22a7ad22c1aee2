import java.nio.file.*;
import java.util.*;
import java.util.regex.*;
import java.util.stream.*;

/** Counts words and sorts records, for long enough that the JIT compiler's share is small. */
class Words {
    record Row(long key, String name) {}

    public static void main(String[] arguments) throws Exception {
        var text = Files.readString(Path.of("text"));
        for (int round = 0; round < 40; round++) {
            var seen = new HashMap<String, Integer>();
            Pattern.compile("\\w+").matcher(text).results().forEach(word -> seen.merge(word.group(), 1, Integer::sum));
            var rows = LongStream.range(0, 200_000).mapToObj(i -> new Row(i * 7919 % 100_003, "row " + i));
            System.out.println(seen.get("return") + " " + rows.sorted(Comparator.comparing(Row::key)).toList().get(1000));
        }
    }
}
