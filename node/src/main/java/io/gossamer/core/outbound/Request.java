package io.gossamer.core.outbound;

import com.google.protobuf.ByteString;
import io.gossamer.text.Url;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** An outbound HTTP request. Credentials in the URL are sent as basic authentication unless a header replaces them. */
public record Request(String method, Url url, Map<String, String> headers, ByteString body) {
    /** Any other header may be a credential. */
    private static final Set<String> SAFE_FOR_OTHER_ORIGINS =
            Set.of("accept", "accept-language", "content-type", "user-agent");

    public Request {
        TreeMap<String, String> all = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        url.basicAuthorization().ifPresent(value -> all.put("Authorization", value));
        all.putAll(headers);
        headers = Collections.unmodifiableMap(all);
    }

    /** The request that follows a redirect, by the Fetch standard's rules for methods. */
    Request redirected(int status, Url to) {
        boolean becomesGet = status == 303 ? !method.equals("HEAD") : status < 303 && method.equals("POST");
        boolean upgrade = url.scheme().equals("http") && to.authority().equals(url.authority());
        Map<String, String> kept = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        kept.putAll(headers);
        if (!upgrade && !to.origin().equals(url.origin())) {
            kept.keySet().removeIf(name -> !SAFE_FOR_OTHER_ORIGINS.contains(name.toLowerCase(Locale.ROOT)));
        }
        if (becomesGet) {
            kept.remove("Content-Type");
        }
        return new Request(becomesGet ? "GET" : method, to, kept, becomesGet ? ByteString.EMPTY : body);
    }

    @Override
    public String toString() {
        return method + " " + url.masked();
    }
}
