package io.gossamer.cli.targets;

import io.gossamer.cli.command.DurationConverter;
import io.gossamer.cli.command.OptionRange;
import io.gossamer.cli.exit.CommandException;
import io.gossamer.cli.exit.ExitCode;
import io.gossamer.config.value.RawValue;
import io.gossamer.config.value.RawValue.Place;
import io.gossamer.config.value.ValueType.WrongValueException;
import io.gossamer.network.targets.spec.ProbeSettings;
import io.gossamer.proto.AddTargetRequest;
import io.gossamer.proto.ProbeOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The flags that describe one probe, shared by {@code target add} and {@code target test}. */
final class ProbeFlags {
    private static final Place FLAG = new Place(RawValue.Origin.FLAG, "flag");

    @Option(
            names = "--wait",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Probe timeout (default: a third of the interval, 1s to 5s; 10s for a test).")
    Duration wait;

    @Option(
            names = "--max-rtt",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Count a slower response as a failure.")
    Duration maxRtt;

    @Option(
            names = "--expect-status",
            paramLabel = "CODES",
            description = "HTTP statuses that count as up, such as 200 or 2xx,301 (default: 2xx,3xx).")
    String expectStatus = "";

    @Option(
            names = {"-k", "--any-certificate"},
            description = "Skip certificate verification. Expiry is still monitored.")
    boolean anyCertificate;

    @Option(
            names = {"-X", "--method"},
            paramLabel = "METHOD",
            description = "HTTP method (default: GET, or POST with a body).")
    String method;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "'NAME: VALUE'",
            description = "Request header or gRPC metadata; repeatable.")
    List<String> headers = new ArrayList<>();

    @Option(names = "--body", paramLabel = "TEXT", description = "Request body.")
    String body;

    @Option(names = "--body-file", paramLabel = "FILE", description = "Read the request body from a text file.")
    String bodyFile;

    @Option(names = "--username", paramLabel = "NAME", description = "User for basic authentication.")
    String username;

    @Option(names = "--password", paramLabel = "TEXT", description = "Password for basic authentication.")
    String password;

    @Option(names = "--password-file", paramLabel = "FILE", description = "Read the password from a file.")
    String passwordFile;

    @Option(names = "--bearer-token", paramLabel = "TOKEN", description = "Bearer token to send to the target.")
    String bearerToken;

    @Option(names = "--bearer-token-file", paramLabel = "FILE", description = "Read the bearer token from a file.")
    String bearerTokenFile;

    @Option(
            names = {"-L", "--follow-redirects"},
            description = "Follow redirects and check the final response.")
    boolean followRedirects;

    @Option(names = "--expect-body", paramLabel = "REGEX", description = "The body must match; repeatable.")
    List<String> expectBody = new ArrayList<>();

    @Option(names = "--reject-body", paramLabel = "REGEX", description = "The body must not match; repeatable.")
    List<String> rejectBody = new ArrayList<>();

    @Option(
            names = "--expect-header",
            paramLabel = "'NAME: REGEX'",
            description = "A response header must match; repeatable.")
    List<String> expectHeaders = new ArrayList<>();

    @Option(
            names = "--expect-json",
            paramLabel = "PATH=VALUE",
            description = "A JSON field must have this value, such as status=UP; repeatable.")
    List<String> expectJson = new ArrayList<>();

    @Option(names = "--expect-answer", paramLabel = "REGEX", description = "A DNS record must match; repeatable.")
    List<String> expectAnswer = new ArrayList<>();

    @Option(names = "--reject-answer", paramLabel = "REGEX", description = "No DNS record may match; repeatable.")
    List<String> rejectAnswer = new ArrayList<>();

    @Option(
            names = "--expect-rcode",
            paramLabel = "CODE",
            description = "Expected DNS response code (default: NOERROR).")
    String expectRcode;

    @Option(
            names = "--target-ca",
            paramLabel = "FILE",
            description = "Trust these PEM authorities instead of the system's.")
    String caFile;

    @Option(
            names = "--target-cert",
            paramLabel = "FILE",
            description = "PEM client certificate to present to the target.")
    String certFile;

    @Option(names = "--target-key", paramLabel = "FILE", description = "PEM key of the client certificate.")
    String keyFile;

    @Option(
            names = "--sni",
            paramLabel = "NAME",
            description = "Name for SNI and the certificate check (default: the URL's host).")
    String serverName;

    @Option(names = "--proxy", paramLabel = "URL", description = "Connect through an http:// or socks5:// proxy.")
    String proxy;

    @Option(names = "--ip-family", paramLabel = "FAMILY", description = "4, 6 or any (default: any).")
    String ipFamily;

    AddTargetRequest.Builder request() {
        OptionRange.check("--wait", wait, "100ms", "30s");
        AddTargetRequest.Builder request = AddTargetRequest.newBuilder()
                .setTimeoutSeconds(seconds(wait))
                .setRttSecondsMax(seconds(maxRtt))
                .setExpectStatus(expectStatus)
                .setAnyCertificate(anyCertificate);
        try {
            ProbeOptions options = ProbeSettings.read(settings());
            return options.getSerializedSize() == 0 ? request : request.setOptions(options);
        } catch (WrongValueException wrong) {
            throw new CommandException(ExitCode.USAGE, wrong.part() + ": " + wrong.getMessage(), wrong);
        }
    }

    static double seconds(Duration given) {
        return given == null ? 0 : given.toNanos() / 1e9;
    }

    private RawValue settings() {
        Map<String, RawValue> settings = new LinkedHashMap<>();
        settings.put("method", text(method));
        settings.put("headers", pairs("--header", headers, ":"));
        settings.put("body", text(body));
        settings.put("body_file", text(bodyFile));
        settings.put("username", text(username));
        settings.put("password", text(password));
        settings.put("password_file", text(passwordFile));
        settings.put("bearer_token", text(bearerToken));
        settings.put("bearer_token_file", text(bearerTokenFile));
        settings.put("follow_redirects", text(String.valueOf(followRedirects)));
        settings.put("expect_body", list(expectBody));
        settings.put("reject_body", list(rejectBody));
        settings.put("expect_headers", pairs("--expect-header", expectHeaders, ":"));
        settings.put("expect_json", pairs("--expect-json", expectJson, "="));
        settings.put("expect_answer", list(expectAnswer));
        settings.put("reject_answer", list(rejectAnswer));
        settings.put("expect_rcode", text(expectRcode));
        settings.put("ca_file", text(caFile));
        settings.put("cert_file", text(certFile));
        settings.put("key_file", text(keyFile));
        settings.put("server_name", text(serverName));
        settings.put("proxy", text(proxy));
        settings.put("ip_family", text(ipFamily));
        return new RawValue.Mapping(settings, FLAG);
    }

    private static RawValue text(String given) {
        return given == null ? new RawValue.Nothing(FLAG) : new RawValue.Scalar(given, FLAG);
    }

    private static RawValue list(List<String> given) {
        return new RawValue.Sequence(given.stream().map(ProbeFlags::text).toList(), FLAG);
    }

    private static RawValue pairs(String flag, List<String> given, String separator) {
        Map<String, RawValue> pairs = new LinkedHashMap<>();
        for (String pair : given) {
            String[] parts = pair.split(separator, 2);
            if (parts.length < 2 || pairs.put(parts[0].strip(), text(parts[1].strip())) != null) {
                throw new CommandException(
                        ExitCode.USAGE, flag + ": expected NAME" + separator + "VALUE, with each name once");
            }
        }
        return new RawValue.Mapping(pairs, FLAG);
    }
}
