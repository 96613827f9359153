package io.gossamer.promql.syntax;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The types that a function takes and returns. The last type repeats if more arguments are allowed than there are types. */
public record Signature(ValueType result, List<ValueType> parameters, int argumentsMin, int argumentsMax) {
    private static final Map<String, Signature> FUNCTIONS = new TreeMap<>();

    static {
        ValueType scalar = ValueType.SCALAR;
        ValueType string = ValueType.STRING;
        ValueType vector = ValueType.VECTOR;
        ValueType matrix = ValueType.MATRIX;
        define("abs ceil floor exp ln log2 log10 sqrt sgn deg rad", vector, vector);
        define("sin cos tan asin acos atan sinh cosh tanh asinh acosh atanh", vector, vector);
        define("absent sort sort_desc timestamp", vector, vector);
        define("histogram_avg histogram_count histogram_sum histogram_stddev histogram_stdvar", vector, vector);
        define("rate increase delta irate idelta deriv changes resets", vector, matrix);
        for (String name : "absent present avg sum count min max first last stddev stdvar mad".split(" ")) {
            define(name + "_over_time", vector, matrix);
        }
        define("ts_of_min_over_time ts_of_max_over_time ts_of_first_over_time ts_of_last_over_time", vector, matrix);
        define("quantile_over_time", vector, scalar, matrix);
        define("predict_linear", vector, matrix, scalar);
        define("double_exponential_smoothing", vector, matrix, scalar, scalar);
        define("clamp", vector, vector, scalar, scalar);
        define("clamp_min clamp_max", vector, vector, scalar);
        define("histogram_quantile", vector, scalar, vector);
        define("histogram_fraction", vector, scalar, scalar, vector);
        define("label_replace", vector, vector, string, string, string, string);
        define("time pi start end step range", scalar);
        define("min_of max_of", scalar, scalar, scalar);
        define("scalar", scalar, vector);
        define("vector", vector, scalar);
        define("minute hour day_of_week day_of_month day_of_year days_in_month month year", 0, 1, vector);
        define("round", 1, 2, vector, scalar);
        define("info", 1, 2, vector, vector);
        define("histogram_quantiles", 3, 12, vector, string, scalar);
        define("label_join", 3, Integer.MAX_VALUE, vector, string, string, string);
        define("sort_by_label sort_by_label_desc", 1, Integer.MAX_VALUE, vector, string);
    }

    private static void define(String names, ValueType result, ValueType... parameters) {
        for (String name : names.split(" ")) {
            FUNCTIONS.put(name, new Signature(result, List.of(parameters), parameters.length, parameters.length));
        }
    }

    private static void define(String names, int min, int max, ValueType... parameters) {
        for (String name : names.split(" ")) {
            FUNCTIONS.put(name, new Signature(ValueType.VECTOR, List.of(parameters), min, max));
        }
    }

    /** All functions, by name. */
    public static Map<String, Signature> all() {
        return Collections.unmodifiableMap(FUNCTIONS);
    }

    public ValueType parameter(int index) {
        return parameters.get(Math.min(index, parameters.size() - 1));
    }
}
