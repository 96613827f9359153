package io.gossamer.cluster.traceql;

import static io.gossamer.cluster.traceql.ModelSpan.pick;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes random queries together with their meaning, which it computes by brute force and without the product's code. */
final class RandomQueries {
    record Field(String text, Function<ModelSpan, @Nullable Object> read) {}

    record Condition(String text, Predicate<ModelSpan> test) {}

    /** Selects among the spans of one trace. */
    record Selector(String text, UnaryOperator<Set<ModelSpan>> select) {}

    /** {@code sets} gives the span sets of one trace. */
    record Search(String text, Function<Set<ModelSpan>, List<Set<ModelSpan>>> sets) {}

    private static final List<String> ORDERS = List.of("=", "!=", "<", "<=", ">", ">=");
    private static final Field DURATION = new Field("duration", span -> span.duration);

    private final Random random;
    /** Only what Grafana's grammar knows. */
    private final boolean standard;

    RandomQueries(Random random, boolean standard) {
        this.random = random;
        this.standard = standard;
    }

    Field attribute() {
        String key = pick(random, ModelSpan.KEYS);
        List<Field> scopes = List.of(
                new Field("span", span -> span.attributes.get(key)),
                new Field("resource", span -> span.resource.get(key)),
                new Field("event", span -> collect(span.events, key)),
                new Field("link", span -> collect(span.links, key)),
                new Field("instrumentation", span -> span.scope.get(key)));
        int choice = random.nextInt(9);
        Field scope = choice < 7
                ? scopes.get(Math.max(0, choice - 2))
                : new Field(
                        "",
                        span -> scopes.stream()
                                .map(each -> each.read.apply(span))
                                .filter(Objects::nonNull)
                                .findFirst()
                                .orElse(null));
        return new Field(scope.text + "." + (key.contains(" ") ? literal(key) : key), scope.read);
    }

    private static @Nullable Object collect(List<Map<String, Object>> items, String key) {
        List<Object> values = items.stream()
                .filter(item -> item.containsKey(key))
                .map(item -> Objects.requireNonNull(item.get(key)))
                .toList();
        if (values.stream().distinct().count() <= 1) {
            return values.isEmpty() ? null : values.get(0);
        }
        return values.stream().flatMap(RandomQueries::elements).toList();
    }

    static Stream<Object> elements(Object value) {
        return value instanceof List<?> list ? list.stream().map(Object.class::cast) : Stream.of(value);
    }

    /** The groups that a value falls into: those of its elements, or nil if it has none. */
    static List<String> groups(@Nullable Object value) {
        List<String> groups = value == null
                ? List.of()
                : elements(value).map(RandomQueries::literal).distinct().toList();
        return groups.isEmpty() ? List.of(literal(null)) : groups;
    }

    /** A field with at most one value per source. */
    Field groupField() {
        String key = pick(random, List.of("code", "user.id"));
        return pick(
                random,
                List.of(
                        new Field("name", span -> span.name),
                        new Field("resource.service.name", span -> span.service),
                        new Field("span." + key, span -> span.attributes.get(key)),
                        new Field("resource." + key, span -> span.resource.get(key)),
                        standard ? new Field("name", span -> span.name) : new Field("span:node", span -> span.node)));
    }

    Field numberField() {
        return random.nextBoolean() ? DURATION : new Field("span.code", span -> span.attributes.get("code"));
    }

    static String literal(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(RandomQueries::literal).collect(Collectors.joining(",", "[", "]"));
        }
        return value instanceof String text ? '"' + text.replace("\"", "\\\"") + '"' : Objects.toString(value, "nil");
    }

    private static boolean holds(@Nullable Object left, String operator, @Nullable Object right) {
        if (left == null || right == null) {
            return false;
        }
        if (left instanceof List || right instanceof List) {
            return operator.equals("!=")
                    ? isComparable(left, right) && !holds(left, "=", right)
                    : elements(left).anyMatch(a -> elements(right).anyMatch(b -> holds(a, operator, b)));
        }
        if (left instanceof Boolean && right instanceof Boolean) {
            return operator.equals(left.equals(right) ? "=" : "!=");
        }
        int order;
        if (left instanceof Number a && right instanceof Number b) {
            order = Double.compare(a.doubleValue(), b.doubleValue());
        } else if (left instanceof String a && right instanceof String b) {
            order = a.compareTo(b);
        } else {
            return false;
        }
        return operator.equals("!=") ? order != 0 : operator.contains(order < 0 ? "<" : order > 0 ? ">" : "=");
    }

    private static boolean isComparable(Object left, Object right) {
        return Stream.of(left, right).anyMatch(List.of()::equals)
                || elements(left).anyMatch(a -> elements(right).anyMatch(b -> holds(a, "=", b) || holds(a, "!=", b)));
    }

    private Condition compare(Field field, String written, Object value, boolean ordered) {
        String operator = random.nextBoolean() ? "=" : pick(random, ordered ? ORDERS : ORDERS.subList(0, 2));
        return new Condition(
                field.text + " " + operator + " " + written, span -> holds(field.read.apply(span), operator, value));
    }

    private Condition compareText(Field field, List<String> choices) {
        String value = pick(random, choices);
        return compare(field, literal(value), value, true);
    }

    private Condition compareKeyword(Field field, List<String> choices) {
        String value = pick(random, choices);
        return compare(field, value, value, false);
    }

    private Condition compareNumber(Field field, String unit, long scale, int bound) {
        long value = random.nextInt(bound);
        String operator = pick(random, ORDERS);
        return new Condition(
                field.text + " " + operator + " " + value * (unit.isEmpty() ? 1 : 100) + unit,
                span -> holds(field.read.apply(span), operator, value * scale));
    }

    private static Optional<ModelSpan> root(ModelSpan span) {
        return span.trace.stream().filter(other -> other.parentId == 0).findFirst();
    }

    private Condition comparison() {
        Field attribute = attribute();
        Object value = pick(random, ModelSpan.SCALARS);
        boolean flag = random.nextBoolean();
        return switch (random.nextInt(standard ? 17 : 21)) {
            case 0, 1, 2, 3 -> compare(attribute, literal(value), value, !(value instanceof Boolean));
            case 4 ->
                new Condition(
                        attribute.text + (flag ? " = nil" : " != nil"),
                        span -> (attribute.read.apply(span) == null) == flag);
            case 5 -> regex(random.nextBoolean() ? attribute : new Field("name", span -> span.name), flag);
            case 6 ->
                compareText(
                        new Field(flag ? "resource.service.name" : ".service.name", span -> span.service),
                        ModelSpan.SERVICES);
            case 7 -> compareText(new Field(flag ? "name" : "span:name", span -> span.name), ModelSpan.NAMES);
            case 8 -> compareKeyword(new Field("status", span -> span.status), ModelSpan.STATUSES);
            case 9 -> compareKeyword(new Field("span:kind", span -> span.kind), ModelSpan.KINDS);
            case 10 -> compareNumber(DURATION, "ms", 100_000_000, 4);
            case 11 -> compareNumber(new Field("traceDuration", RandomQueries::traceDuration), "ms", 100_000_000, 5);
            case 12 ->
                compareText(
                        new Field(
                                "rootServiceName",
                                span -> root(span).map(root -> root.service).orElse(null)),
                        ModelSpan.SERVICES);
            case 13 ->
                compareText(
                        new Field("event:name", span -> span.events.isEmpty() ? null : "exception"),
                        List.of("exception", "retry"));
            case 14 -> {
                Field other = attribute();
                String operator = pick(random, ORDERS);
                yield new Condition(
                        attribute.text + " " + operator + " " + other.text,
                        span -> holds(attribute.read.apply(span), operator, other.read.apply(span)));
            }
            case 15 ->
                compare(
                        new Field(
                                "span.code * 2 + 1",
                                span -> span.attributes.get("code") instanceof Number code
                                        ? code.doubleValue() * 2 + 1
                                        : null),
                        "401",
                        401,
                        true);
            case 16 -> {
                long id = 1L + random.nextInt(20);
                yield new Condition("trace:id = \"" + Long.toHexString(id) + "\"", span -> span.traceId == id);
            }
            case 17 ->
                new Condition(flag ? "nestedSetParent<0" : "nestedSetParent>=0", span -> (span.parentId == 0) == flag);
            case 18 -> compareText(new Field("span:node", span -> span.node), ModelSpan.NODES);
            case 19 ->
                compareNumber(
                        new Field(
                                "span:childCount",
                                span -> span.trace.stream()
                                        .filter(other -> span.equals(other.parent))
                                        .count()),
                        "",
                        1,
                        3);
            default ->
                compareNumber(
                        new Field(
                                "(nestedSetRight - nestedSetLeft - 1) / 2",
                                span -> span.trace.stream()
                                        .filter(other -> other.descendsFrom(span))
                                        .count()),
                        "",
                        1,
                        4);
        };
    }

    private static long traceDuration(ModelSpan span) {
        return span.trace.stream()
                        .mapToLong(other -> other.start + other.duration)
                        .max()
                        .orElseThrow()
                - span.trace.stream().mapToLong(other -> other.start).min().orElseThrow();
    }

    private Condition regex(Field field, boolean matching) {
        String pattern = pick(random, List.of("a", "a.*", "(?i)b|500", "GET /[ab]", ".+"));
        return new Condition(field.text + (matching ? " =~ " : " !~ ") + literal(pattern), span -> {
            Object value = field.read.apply(span);
            return value != null
                    && isComparable(value, pattern)
                    && elements(value).anyMatch(each -> each instanceof String text && text.matches(pattern))
                            == matching;
        });
    }

    /** The left side has no parentheses, because && and || have equal precedence. */
    Condition condition(int depth) {
        int choice = depth == 0 ? 0 : random.nextInt(standard ? 5 : 6);
        if (choice < 3) {
            return comparison();
        }
        Condition left = condition(depth - 1);
        if (choice == 5) {
            return new Condition("!(" + left.text + ")", left.test.negate());
        }
        Condition right = condition(depth - 1);
        return choice == 3
                ? new Condition(left.text + " && (" + right.text + ")", left.test.and(right.test))
                : new Condition(left.text + " || (" + right.text + ")", left.test.or(right.test));
    }

    private static Set<ModelSpan> filter(Set<ModelSpan> spans, Predicate<ModelSpan> test) {
        return spans.stream().filter(test).collect(Collectors.toSet());
    }

    static Set<ModelSpan> union(Collection<Set<ModelSpan>> sets) {
        Set<ModelSpan> all = new HashSet<>();
        sets.forEach(all::addAll);
        return all;
    }

    private Selector selector(int depth) {
        int choice = depth == 0 ? 0 : random.nextInt(8);
        if (choice < 4) {
            Condition condition = condition(2);
            return random.nextInt(8) == 0
                    ? new Selector("{}", spans -> spans)
                    : new Selector("{ " + condition.text + " }", spans -> filter(spans, condition.test));
        }
        Selector left = selector(depth - 1);
        Selector right = selector(depth - 1);
        if (choice > 4) {
            return structural(left, right);
        }
        boolean both = random.nextBoolean();
        return new Selector("(" + left.text + (both ? " && " : " || ") + right.text + ")", spans -> {
            List<Set<ModelSpan>> sides = Arrays.asList(left.select.apply(spans), right.select.apply(spans));
            return both && sides.stream().anyMatch(Set::isEmpty) ? Set.of() : union(sides);
        });
    }

    private Selector structural(Selector left, Selector right) {
        String symbol = pick(random, List.of(">", ">>", "<", "<<", "~"));
        String mode = pick(random, List.of("", "!", "&"));
        BiPredicate<ModelSpan, ModelSpan> related = (a, b) -> switch (symbol) {
            case ">" -> a.equals(b.parent);
            case ">>" -> b.descendsFrom(a);
            case "<" -> b.equals(a.parent);
            case "<<" -> a.descendsFrom(b);
            default -> !a.equals(b) && a.parent != null && a.parent.equals(b.parent);
        };
        return new Selector("(" + left.text + " " + mode + symbol + " " + right.text + ")", spans -> {
            Set<ModelSpan> lefts = left.select.apply(spans);
            Set<ModelSpan> rights = right.select.apply(spans);
            return union(List.of(
                    filter(rights, b -> lefts.stream().anyMatch(a -> related.test(a, b)) != mode.equals("!")),
                    filter(lefts, a -> mode.equals("&") && rights.stream().anyMatch(b -> related.test(a, b)))));
        });
    }

    Search search() {
        Selector first = selector(2);
        Search search = new Search(first.text, spans -> List.of(first.select.apply(spans)));
        while (random.nextInt(3) == 0) {
            search = withStage(search);
        }
        Search all = search;
        return new Search(
                all.text,
                spans -> all.sets.apply(spans).stream()
                        .filter(set -> !set.isEmpty())
                        .toList());
    }

    private Search withStage(Search before) {
        Field key = groupField();
        Selector selector = selector(1);
        Search stage = switch (random.nextInt(6)) {
            case 0 ->
                new Search(
                        "by(" + key.text + ")",
                        spans -> new ArrayList<>(spans.stream()
                                .flatMap(span ->
                                        groups(key.read.apply(span)).stream().map(group -> Map.entry(group, span)))
                                .collect(Collectors.groupingBy(
                                        Map.Entry::getKey, Collectors.mapping(Map.Entry::getValue, Collectors.toSet())))
                                .values()));
            case 1 -> new Search(selector.text, spans -> List.of(selector.select.apply(spans)));
            case 2 -> new Search("select(" + attribute().text + ", name)", List::of);
            default -> aggregate();
        };
        if (random.nextInt(10) == 0) {
            return new Search(before.text + " | coalesce()", spans -> List.of(union(before.sets.apply(spans))));
        }
        return new Search(
                before.text + " | " + stage.text,
                spans -> before.sets.apply(spans).stream()
                        .flatMap(set -> stage.sets.apply(set).stream())
                        .toList());
    }

    private Search aggregate() {
        String function = pick(random, List.of("count", "count", "avg", "min", "max", "sum"));
        Field field = function.equals("count") ? new Field("", span -> 1) : numberField();
        long bound = function.equals("count") ? 1 + random.nextInt(3) : field.equals(DURATION) ? 100_000_000 : 200;
        String operator = pick(random, ORDERS);
        return new Search(
                function + "(" + field.text + ") " + operator + " " + (field.equals(DURATION) ? "100ms" : bound),
                spans -> {
                    DoubleSummaryStatistics values =
                            Arrays.stream(numbers(spans, field)).summaryStatistics();
                    return values.getCount() > 0 && holds(reduce(function, values), operator, bound)
                            ? List.of(spans)
                            : List.of();
                });
    }

    static double[] numbers(Collection<ModelSpan> spans, Field field) {
        return spans.stream()
                .map(field.read)
                .filter(Number.class::isInstance)
                .mapToDouble(value -> ((Number) value).doubleValue())
                .sorted()
                .toArray();
    }

    static double reduce(String function, DoubleSummaryStatistics values) {
        return switch (function) {
            case "avg" -> values.getAverage();
            case "min" -> values.getMin();
            case "max" -> values.getMax();
            default -> values.getSum();
        };
    }
}
