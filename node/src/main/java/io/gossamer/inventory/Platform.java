package io.gossamer.inventory;

import io.gossamer.topology.Source;
import java.util.Optional;

/** What a container platform adds to the search for causes. Thread-safe; never blocks. */
public interface Platform {
    Source source();

    Optional<String> nodeAt(String address);
}
