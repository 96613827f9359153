package io.gossamer.config.value;

import io.gossamer.text.Url;

/** An HTTP or HTTPS URL. Only its origin is ever printed, because the rest is often a credential. */
final class HttpUrl implements ValueType<Url> {
    private static final ValueType<Url> WRITTEN =
            Scalars.of("a URL", Url::http, url -> Scalars.quote(url.withCredentials()));

    @Override
    public Url read(RawValue raw) throws WrongValueException {
        Url url = WRITTEN.read(raw);
        if (url.path().equals("/***")) {
            throw new WrongValueException(
                    raw, "ends in /***, the mask printed by `config dump`; replace it with the real URL");
        }
        return url;
    }

    @Override
    public String show(Url url) {
        return WRITTEN.show(url);
    }

    @Override
    public String showMasked(Url url) {
        return Scalars.quote(
                url.requestTarget().equals("/") && url.userInfo().isEmpty() ? url.toString() : url.masked());
    }

    @Override
    public String describe() {
        return WRITTEN.describe();
    }
}
