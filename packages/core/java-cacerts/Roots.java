import java.io.*;
import java.security.MessageDigest;
import java.security.cert.CertificateFactory;

/** Converts PEM certificates on standard input to a JKS trust store. keytool would record the current time in it. */
public class Roots {
    public static void main(String[] arguments) throws Exception {
        var certificates = CertificateFactory.getInstance("X.509").generateCertificates(System.in);
        var bytes = new ByteArrayOutputStream();
        var store = new DataOutputStream(bytes);
        store.writeInt(0xFEEDFEED);
        store.writeInt(2); // The format's version.
        store.writeInt(certificates.size());
        int number = 0;
        for (var certificate : certificates) {
            store.writeInt(2); // A trusted certificate.
            store.writeUTF("root-" + ++number);
            store.writeLong(0);
            store.writeUTF("X.509");
            store.writeInt(certificate.getEncoded().length);
            store.write(certificate.getEncoded());
        }
        // The checksum covers the customary password and a phrase that the format fixes.
        var digest = MessageDigest.getInstance("SHA-1");
        digest.update("changeit".getBytes("UTF-16BE"));
        digest.update("Mighty Aphrodite".getBytes("UTF-8"));
        store.write(digest.digest(bytes.toByteArray()));
        bytes.writeTo(System.out);
        System.out.flush();
    }
}
