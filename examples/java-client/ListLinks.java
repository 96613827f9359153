import io.gossamer.proto.LinkStatus;
import io.gossamer.proto.LinksRequest;
import io.gossamer.proto.MeshGrpc;
import io.gossamer.proto.StatusRequest;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.ManagedChannel;
import java.util.concurrent.TimeUnit;

/**
 * Prints the mesh's verdict and the state of every link.
 *
 * <pre>java -cp '/opt/gossamer/lib/*' ListLinks.java localhost:7404</pre>
 */
public class ListLinks {
    public static void main(String[] args) {
        String address = args.length > 0 ? args[0] : "localhost:7404";
        ManagedChannel channel = Grpc.newChannelBuilder(address, InsecureChannelCredentials.create())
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
