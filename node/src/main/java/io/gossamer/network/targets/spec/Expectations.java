package io.gossamer.network.targets.spec;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.re2j.Matcher;
import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import io.gossamer.core.outbound.Response;
import io.gossamer.proto.ProbeOptions;
import io.gossamer.proto.TargetRecord;
import io.gossamer.text.Escape;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.xbill.DNS.Rcode;

/** What a target's reply must look like. Each check returns the first violation and never quotes a body. Thread-safe. */
public final class Expectations {
    private static final int PATTERN_LENGTH_MAX = 512;
    private static final int REPEATS_MAX = 2_000;

    private final TargetRecord target;
    private final StatusCodes statuses;
    private final List<Pattern> required = new ArrayList<>();
    private final List<Pattern> rejected = new ArrayList<>();
    private final Map<String, Pattern> headers = new TreeMap<>();
    private final int rcode;

    Expectations(TargetRecord target) {
        ProbeOptions options = target.getOptions();
        this.target = target;
        this.statuses = InvalidTargetException.at("expect_status", () -> StatusCodes.parse(target.getExpectStatus()));
        options.getExpectBodyList().forEach(text -> required.add(pattern("expect_body", text, 0)));
        options.getRejectBodyList().forEach(text -> rejected.add(pattern("reject_body", text, 0)));
        options.getExpectAnswerList()
                .forEach(text -> required.add(pattern("expect_answer", text, Pattern.CASE_INSENSITIVE)));
        options.getRejectAnswerList()
                .forEach(text -> rejected.add(pattern("reject_answer", text, Pattern.CASE_INSENSITIVE)));
        options.getExpectHeadersMap().forEach((name, text) -> headers.put(name, pattern("expect_headers", text, 0)));
        this.rcode = options.getExpectRcode().isEmpty() ? 0 : Rcode.value(options.getExpectRcode());
        InvalidTargetException.require(
                rcode >= 0, "expect_rcode", "must be a DNS response code such as NOERROR or NXDOMAIN");
        InvalidTargetException.require(
                !(needsBody() && options.getMethod().equalsIgnoreCase("HEAD")),
                "method",
                "a reply to HEAD has no body to check");
    }

    public boolean needsBody() {
        return !required.isEmpty() || !rejected.isEmpty() || target.getOptions().getExpectJsonCount() > 0;
    }

    /** Takes time in proportion to the body if {@link #needsBody}, so keep it off the event loop then. */
    public Optional<String> checkHttp(Response response) {
        if (!statuses.holds(response.status())) {
            return Optional.of("HTTP status " + response.status()
                    + (target.getExpectStatus().isEmpty() ? "" : ", expected " + target.getExpectStatus()));
        }
        for (Map.Entry<String, Pattern> header : headers.entrySet()) {
            if (!found(header.getValue(), response.headers().getAll(header.getKey()))) {
                return Optional.of("header " + header.getKey() + " does not match '" + header.getValue() + "'");
            }
        }
        if (!needsBody()) {
            return Optional.empty();
        }
        try {
            String body = response.text();
            return checkPatterns("body", List.of(body)).or(() -> checkJson(body));
        } catch (IOException corrupt) {
            return Optional.of("body cannot be decompressed");
        }
    }

    /** {@code answers} holds the data of each record in zone file notation. */
    public Optional<String> checkDns(int code, String type, List<String> answers) {
        if (code != rcode) {
            return Optional.of(
                    "DNS response " + Rcode.string(code) + (rcode == 0 ? "" : ", expected " + Rcode.string(rcode)));
        }
        if (code == Rcode.NOERROR && answers.isEmpty()) {
            return Optional.of("the name has no " + type + " record");
        }
        return checkPatterns("answer", answers)
                .map(problem -> problem + ": " + Escape.truncate(String.join(", ", answers), 120));
    }

    private Optional<String> checkPatterns(String what, List<String> texts) {
        return Stream.concat(
                        required.stream()
                                .filter(pattern -> !found(pattern, texts))
                                .map(pattern -> what + " does not match '" + pattern + "'"),
                        rejected.stream()
                                .filter(pattern -> found(pattern, texts))
                                .map(pattern -> what + " matches rejected pattern '" + pattern + "'"))
                .findFirst();
    }

    private Optional<String> checkJson(String body) {
        Map<String, String> expected = new TreeMap<>(target.getOptions().getExpectJsonMap());
        if (expected.isEmpty()) {
            return Optional.empty();
        }
        try {
            JsonElement root = JsonParser.parseString(body);
            return expected.entrySet().stream()
                    .filter(field -> !valueAt(root, field.getKey()).equals(Optional.of(field.getValue())))
                    .map(field -> "JSON field " + field.getKey() + " is not '" + field.getValue() + "'")
                    .findFirst();
        } catch (JsonParseException wrong) {
            return Optional.of("body is not JSON");
        }
    }

    private static Optional<String> valueAt(JsonElement root, String path) {
        JsonElement at = root;
        for (String step : path.replaceFirst("^\\$?[.\\[]", "").split("[.\\[\\]]+")) {
            if (at.isJsonArray()
                    && step.matches("\\d{1,9}")
                    && Integer.parseInt(step) < at.getAsJsonArray().size()) {
                at = at.getAsJsonArray().get(Integer.parseInt(step));
            } else if (at.isJsonObject() && at.getAsJsonObject().has(step)) {
                at = at.getAsJsonObject().get(step);
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(at.isJsonPrimitive() ? at.getAsString() : at.toString());
    }

    private static boolean found(Pattern pattern, List<String> texts) {
        return texts.stream().anyMatch(text -> pattern.matcher(text).find());
    }

    private static Pattern pattern(String setting, String text, int flags) {
        InvalidTargetException.require(
                text.length() <= PATTERN_LENGTH_MAX,
                setting,
                "a pattern may have at most " + PATTERN_LENGTH_MAX + " characters");
        InvalidTargetException.require(
                repeats(text) <= REPEATS_MAX, setting, "nested {n} counts may multiply to at most " + REPEATS_MAX);
        return InvalidTargetException.at(setting, () -> {
            try {
                return Pattern.compile(text, flags);
            } catch (PatternSyntaxException wrong) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not an RE2 regular expression: " + wrong.getDescription(), wrong);
            }
        });
    }

    /** An upper bound on how often RE2/J copies part of a pattern; it has no size limit of its own. */
    private static double repeats(String text) {
        Matcher count = Pattern.compile("(\\)|\\\\E)?\\{(?:\\d+,)?(\\d+),?\\}").matcher(text);
        double groups = 1;
        double atoms = 1;
        while (count.find()) {
            double times = Math.max(1, Double.parseDouble(count.group(2)));
            if (count.group(1) == null) {
                atoms = Math.max(atoms, times);
            } else {
                groups *= times;
            }
        }
        return groups * atoms;
    }
}
