package io.gossamer.control.security;

import io.gossamer.core.rpc.Permission;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** What a token allows. */
public enum Role {
    READER,
    INGEST,
    OPERATOR,
    ADMIN;

    public boolean allows(Permission permission) {
        return switch (permission) {
            case PUBLIC -> true;
            case READ -> this != INGEST;
            case INGEST -> this == INGEST || this == ADMIN;
            case OPERATE -> this == OPERATOR || this == ADMIN;
            case ADMIN -> this == ADMIN;
            case PEER -> false;
        };
    }

    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }

    static Optional<Role> named(String label) {
        return Arrays.stream(values())
                .filter(role -> role.label().equalsIgnoreCase(label))
                .findFirst();
    }
}
