package io.gossamer.promql;

import java.util.Random;

/** Makes up valid queries over the metrics {@code c_total}, {@code g}, {@code h} and {@code l_bucket}. */
public final class RandomQueries {
    private final Random random;

    public RandomQueries(Random random) {
        this.random = random;
    }

    private String pick(String choices) {
        String[] all = choices.split(";", -1);
        return all[random.nextInt(all.length)];
    }

    private String selector() {
        return random.nextInt(12) == 0
                ? "{job='j0'}"
                : pick("c_total;c_total;g;g;h") + pick(";;;{job='j1'};{instance=~'i[01]'};{id!='0'};{job='none'}");
    }

    private String shift() {
        return pick(";;;; offset 1m; offset -30s; @ 400; @ start(); @ end() offset 45s");
    }

    private String range(int depth) {
        return (depth > 0 && random.nextInt(3) == 0
                        ? "(" + vector(depth - 1) + ")" + pick("[2m:20s];[3m:];[90s:45s]")
                        : selector() + pick("[40s];[2m];[5m]"))
                + shift();
    }

    private String scalar(int depth) {
        return depth > 0 && random.nextInt(5) == 0
                ? "scalar(count(" + vector(depth - 1) + "))"
                : pick("2;0.5;-1;(time() / 256);3");
    }

    private String grouping() {
        return pick("; by (job); by (instance, id); without (id); without (); by (__name__)");
    }

    /**
     * Sums on one node and on three differ in their last bits. So operators that turn such a difference into another answer, as ranking
     * and comparing do, only get operands that are computed per series.
     */
    private String exact() {
        return random.nextBoolean()
                ? selector() + shift()
                : pick("rate;resets;changes;max_over_time;irate") + "(" + range(0) + ")";
    }

    public String vector(int depth) {
        if (depth == 0) {
            return exact();
        }
        int below = depth - 1;
        return switch (random.nextInt(15)) {
            case 0, 1, 2 ->
                pick("sum;sum;avg;count;min;max;group;stddev;stdvar") + grouping() + "(" + vector(below) + ")";
            case 3 ->
                pick("topk;bottomk;limitk;quantile;limit_ratio") + grouping() + "(" + scalar(below) + ", " + exact()
                        + ")";
            case 4 -> "count_values" + grouping() + "('value', " + exact() + ")";
            case 5 ->
                pick(
                                "delta;idelta;deriv;sum_over_time;avg_over_time;min_over_time;count_over_time;last_over_time;absent_over_time")
                        + "(" + range(depth) + ")";
            case 6 ->
                pick("abs;-;timestamp;absent;sort;histogram_count;histogram_sum;info") + "(" + vector(below) + ")";
            case 7 -> "(" + vector(below) + pick(" + ; * ; - ") + scalar(below) + ")";
            case 8 -> "(" + exact() + pick(" > ; <= bool ; != ") + scalar(below) + ")";
            case 9 ->
                "(" + vector(below) + pick(" + ; * ; - ")
                        + pick(";on (job, instance, id);on (job) group_left ();fill(1)") + " " + vector(below) + ")";
            case 10 ->
                "(" + vector(below) + pick(" and ; or ; unless ") + pick(";on (job);ignoring (id)") + " "
                        + vector(below) + ")";
            case 11 -> "label_replace(" + vector(below) + ", " + pick("'zone';'id'") + ", 'z$1', 'instance', 'i(.)')";
            case 12 -> "histogram_quantile(0.77, sum by (le, job) (increase(" + pick("l_bucket;h") + "[3m])))";
            case 13 -> "quantile_over_time(" + scalar(below) + " / 4, " + range(0) + ")";
            default -> pick("increase;rate") + "(" + selector() + pick("[2m];[2m] anchored;[2m] smoothed") + ")";
        };
    }
}
