package io.gossamer.promql.syntax;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** The aggregation operators. */
public enum Aggregator {
    SUM,
    AVG,
    COUNT,
    GROUP,
    MIN,
    MAX,
    STDDEV,
    STDVAR,
    TOPK,
    BOTTOMK,
    LIMITK,
    LIMIT_RATIO,
    QUANTILE,
    COUNT_VALUES;

    static @Nullable Aggregator of(String word) {
        for (Aggregator aggregator : values()) {
            if (aggregator.name().equalsIgnoreCase(word)) {
                return aggregator;
            }
        }
        return null;
    }

    public String keyword() {
        return name().toLowerCase(Locale.ROOT);
    }

    @Nullable
    ValueType parameterType() {
        return switch (this) {
            case TOPK, BOTTOMK, LIMITK, LIMIT_RATIO, QUANTILE -> ValueType.SCALAR;
            case COUNT_VALUES -> ValueType.STRING;
            default -> null;
        };
    }
}
