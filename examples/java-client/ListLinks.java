import io.gossamer.proto.LinkStatus;
import io.gossamer.proto.LinksRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.StatusRequest;
import io.grpc.ChannelCredentials;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.TlsChannelCredentials;
import io.grpc.stub.MetadataUtils;
import java.io.File;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/**
 * Prints the mesh's verdict and the state of every link. If the mesh requires authentication, set GOSSAMER_CA_FILE and
 * GOSSAMER_TOKEN.
 *
 * <pre>java -cp '/opt/gossamer/lib/*' ListLinks.java localhost:7404</pre>
 */
public class ListLinks {
    public static void main(String[] args) throws IOException {
        String address = args.length > 0 ? args[0] : "localhost:7404";
        String caFile = System.getenv("GOSSAMER_CA_FILE");
        ChannelCredentials credentials = InsecureChannelCredentials.create();
        Metadata headers = new Metadata();
        if (caFile != null) {
            credentials = TlsChannelCredentials.newBuilder()
                    .trustManager(new File(caFile))
                    .build();
            headers.put(
                    Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER),
                    "Bearer " + System.getenv("GOSSAMER_TOKEN"));
        }
        ManagedChannel channel = Grpc.newChannelBuilder(address, credentials)
                .intercept(MetadataUtils.newAttachHeadersInterceptor(headers))
                .build();
        try {
            MeshGrpc.MeshBlockingStub mesh = MeshGrpc.newBlockingStub(channel).withDeadlineAfter(30, TimeUnit.SECONDS);
            System.out.println(mesh.status(StatusRequest.getDefaultInstance()).getVerdict());
            for (LinkStatus link : mesh.links(LinksRequest.getDefaultInstance()).getLinksList()) {
                System.out.printf(
                        "%s -> %s %s%n", link.getFrom().getName(), link.getTo().getName(), link.getState());
            }
        } finally {
            channel.shutdownNow();
        }
    }
}
