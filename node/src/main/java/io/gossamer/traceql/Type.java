package io.gossamer.traceql;

/** What is known of an expression before it is evaluated. */
enum Type {
    /** An attribute, whose type differs from span to span. */
    ANY("an attribute"),
    NIL("nil"),
    BOOLEAN("true or false"),
    NUMBER("a number"),
    /** A number of nanoseconds. */
    DURATION("a duration"),
    STRING("a string"),
    STATUS("a status (error, ok or unset, without quotes)"),
    KIND("a kind (such as server or client, without quotes)");

    final String description;

    Type(String description) {
        this.description = description;
    }

    boolean mayBe(Type other) {
        return this == ANY || this == other || (this == DURATION && other == NUMBER);
    }

    boolean isComparableWith(Type other) {
        return mayBe(other) || other.mayBe(this);
    }
}
