package io.gossamer.core.os;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import org.jspecify.annotations.NullMarked;

/**
 * Runs something at each signal of a kind instead of ending. The only way to tell signals apart is
 * {@code sun.misc.Signal}, of the supported module jdk.unsupported; it is reached by name, since the compiler warns about
 * it in a way that cannot be silenced.
 */
@NullMarked
public final class Signals {
    private Signals() {}

    /** Takes a name such as HUP, and returns false where there is no such signal. */
    @SuppressWarnings("ReferenceEquality") // identity is meant
    public static boolean onEach(String name, Runnable action) {
        try {
            Class<?> signal = Class.forName("sun.misc.Signal");
            Class<?> handler = Class.forName("sun.misc.SignalHandler");
            Method handle = signal.getMethod("handle", signal, handler);
            Object onSignal = Proxy.newProxyInstance(
                    Signals.class.getClassLoader(), new Class<?>[] {handler}, (proxy, method, arguments) -> {
                        if (method.getDeclaringClass() == Object.class) {
                            return method.getName().equals("equals") ? (Object) (proxy == arguments[0]) : null;
                        }
                        action.run();
                        return null;
                    });
            handle.invoke(null, signal.getConstructor(String.class).newInstance(name), onSignal);
            return true;
        } catch (ReflectiveOperationException | IllegalArgumentException noSuchSignal) {
            return false;
        }
    }
}
