import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Phaser;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import java.util.zip.Deflater;

/** Work that needs memory outside Java's heap. It then prints a line, and waits for the end of its input. */
class Burst {
    static void allocateBuffers() {
        for (int round = 0; round < 3; round++) {
            Stream.generate(() -> ByteBuffer.allocateDirect(65536)).limit(3000).toList();
            System.gc();
        }
    }

    /** javac is large enough to keep the JIT compilers busy, and they call malloc. */
    static void runCompiler() {
        var javac = ToolProvider.findFirst("javac").orElseThrow();
        for (int round = 0; round < 40; round++) {
            if (javac.run(System.err, System.err, "-d", ".", "/bench/Words.java") != 0) System.exit(1);
        }
    }

    static void compress() {
        var deflater = new Deflater();
        deflater.setInput("some text ".repeat(2000).getBytes());
        deflater.finish();
        deflater.deflate(new byte[1000]);
        deflater.end();
    }

    static void compressInThreads(int count) {
        var phaser = new Phaser(count + 1);
        for (int i = 0; i < count; i++) {
            new Thread(() -> {
                for (int round = 0; round < 20; round++) compress();
                phaser.arriveAndAwaitAdvance();
                // The main thread does not arrive again, so this one stays alive.
                phaser.arriveAndAwaitAdvance();
            }).start();
        }
        phaser.arriveAndAwaitAdvance();
    }

    public static void main(String[] arguments) throws IOException {
        switch (arguments[0]) {
            case "buffers" -> allocateBuffers();
            case "compiler" -> runCompiler();
            case "threads" -> compressInThreads(500);
            default -> throw new IllegalArgumentException(arguments[0]);
        }
        System.out.println();
        System.in.read();
        System.exit(0);
    }
}
