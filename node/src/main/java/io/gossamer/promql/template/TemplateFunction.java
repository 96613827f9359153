package io.gossamer.promql.template;

import java.util.List;
import java.util.function.Function;

/** A function that templates may call. It throws {@link IllegalArgumentException} for a wrong argument. */
public record TemplateFunction(int argumentsMin, int argumentsMax, Function<List<Object>, Object> body) {}
