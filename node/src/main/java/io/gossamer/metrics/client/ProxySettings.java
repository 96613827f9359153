package io.gossamer.metrics.client;

import io.gossamer.config.ConfigKey;
import io.gossamer.config.ConfigValues;
import io.gossamer.config.value.Scalars;
import io.gossamer.config.value.ValueType;
import io.gossamer.core.outbound.Proxy;
import io.gossamer.text.Url;
import java.util.Optional;

/** Prometheus' {@code proxy_url}, {@code no_proxy} and {@code proxy_from_environment}. */
public record ProxySettings(Optional<Proxy> configured, String exempt, boolean fromEnvironment) {
    public static final ConfigKey<Url> PROXY_URL = ConfigKey.field("proxy_url", Scalars.url());
    public static final ConfigKey<String> NO_PROXY = ConfigKey.field("no_proxy", Scalars.line());
    public static final ConfigKey<Boolean> FROM_ENVIRONMENT =
            ConfigKey.field("proxy_from_environment", Scalars.toggle());

    static ProxySettings read(ConfigValues entry, boolean environmentByDefault) throws ValueType.WrongValueException {
        Optional<Url> url = entry.find(PROXY_URL);
        boolean fromEnvironment = entry.find(FROM_ENVIRONMENT).orElse(environmentByDefault && url.isEmpty());
        if (url.isPresent() && fromEnvironment) {
            throw entry.error(FROM_ENVIRONMENT, "cannot be set together with proxy_url");
        }
        if (url.isPresent() && !url.get().scheme().equals("http")) {
            throw entry.error(PROXY_URL, "must start with http://");
        }
        if (url.isEmpty() && entry.isSet(NO_PROXY)) {
            throw entry.error(NO_PROXY, "needs proxy_url");
        }
        return new ProxySettings(url.map(Proxy::new), entry.find(NO_PROXY).orElse(""), fromEnvironment);
    }

    /** As in Prometheus, a {@code proxy_url} without {@code no_proxy} applies to loopback too. */
    public Optional<Proxy> select(Url to) {
        return fromEnvironment
                ? Proxy.fromEnvironment(System.getenv(), to)
                : configured.filter(proxy -> exempt.isEmpty() || !Proxy.isExempt(exempt, to));
    }
}
