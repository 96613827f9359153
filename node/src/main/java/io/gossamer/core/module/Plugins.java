package io.gossamer.core.module;

import io.gossamer.core.environment.StartupException;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds {@link ServiceLoader} providers on the class path and in the jars of {@code plugins.directory}. Thread-safe. */
public final class Plugins implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Plugins.class);
    private static final int FAILURES_MAX = 32;

    private final URLClassLoader loader;
    private final Set<String> problems = ConcurrentHashMap.newKeySet();

    private Plugins(URLClassLoader loader) {
        this.loader = loader;
    }

    public static Plugins open(Optional<Path> directory) throws StartupException {
        List<URL> jars = new ArrayList<>();
        if (directory.isPresent()) {
            try (Stream<Path> files = Files.list(directory.get())) {
                for (Path file : files.sorted().toList()) {
                    if (file.toString().endsWith(".jar")) {
                        jars.add(file.toUri().toURL());
                    }
                }
            } catch (IOException e) {
                throw new StartupException(
                        "Cannot read the plug-in directory " + directory.get()
                                + "; create it or unset plugins.directory",
                        e);
            }
        }
        return new Plugins(new URLClassLoader(jars.toArray(URL[]::new), Plugins.class.getClassLoader()));
    }

    /** New instances of all providers. One that fails to load is skipped, logged and listed in {@link #problems}. */
    public <T> List<T> load(Class<T> type) {
        List<T> loaded = new ArrayList<>();
        Iterator<T> providers = ServiceLoader.load(type, loader).iterator();
        for (int failures = 0; failures < FAILURES_MAX; failures++) {
            try {
                providers.forEachRemaining(loaded::add);
                break;
            } catch (ServiceConfigurationError | LinkageError e) {
                String problem = "Failed to load a " + type.getSimpleName() + " plug-in: " + e.getMessage()
                        + "; fix or remove its jar and restart";
                if (problems.add(problem)) {
                    LOG.warn("{}", problem, e);
                }
            }
        }
        return loaded;
    }

    public List<String> problems() {
        return problems.stream().sorted().toList();
    }

    @Override
    public void close() throws IOException {
        loader.close();
    }
}
