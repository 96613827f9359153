package io.gossamer.control.security.oidc;

import static io.gossamer.control.security.oidc.ProviderConnection.unavailable;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWT;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.AuthorizationResponse;
import com.nimbusds.oauth2.sdk.AuthorizationSuccessResponse;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.oauth2.sdk.token.AccessToken;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponse;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.Prompt;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoResponse;
import com.nimbusds.openid.connect.sdk.claims.IDTokenClaimsSet;
import com.nimbusds.openid.connect.sdk.claims.UserInfo;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.SignInAttempt;
import io.gossamer.text.Url;
import java.net.URI;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The authorization code flow with PKCE. Sign-ins are rare, so each reads the provider's metadata and keys again: a new signing key
 * works at once, and a provider that is down is noticed before the browser is sent there. Both steps block, and throw {@link CallFailure}.
 */
public final class OidcClient {
    private static final int CLOCK_SKEW_SECONDS_MAX = 120;

    private final ClientSettings settings;
    private final ProviderConnection connection;
    private final OIDCProviderMetadata provider;
    private final ClientID clientId;

    private OidcClient(ClientSettings settings, ProviderConnection connection) {
        this.settings = settings;
        this.connection = connection;
        this.provider = discover(settings.issuer(), connection);
        this.clientId = new ClientID(settings.clientId());
    }

    /** Where to send the browser. With {@code askAgain}, the provider asks who is there even if it has a session. */
    public static String authorizationUrl(ClientSettings settings, SignInAttempt attempt, boolean askAgain) {
        try (ProviderConnection connection = new ProviderConnection(settings.tls())) {
            return new OidcClient(settings, connection).authorizationUrl(attempt, askAgain);
        }
    }

    /** Finds out who signed in from the query with which the provider sent the browser back. */
    public static Person redeem(ClientSettings settings, SignInAttempt attempt, String query) {
        AuthorizationSuccessResponse answer = answer(settings, attempt, query);
        try (ProviderConnection connection = new ProviderConnection(settings.tls())) {
            OidcClient client = new OidcClient(settings, connection);
            // RFC 9207, section 2.4.
            if (answer.getIssuer() == null && client.provider.supportsAuthorizationResponseIssuerParam()) {
                throw refused("the answer lacks the iss parameter that the provider announces", "try again", null);
            }
            OIDCTokens tokens = client.exchange(answer.getAuthorizationCode(), attempt);
            return client.person(client.verify(tokens.getIDToken(), attempt), tokens.getAccessToken());
        } catch (ParseException | java.text.ParseException malformed) {
            throw unavailable("its answer is malformed: " + malformed.getMessage(), malformed);
        }
    }

    private static OIDCProviderMetadata discover(String issuer, ProviderConnection connection) {
        URI document = Url.parse(issuer.replaceFirst("/+$", "") + "/.well-known/openid-configuration")
                .toUri();
        try {
            OIDCProviderMetadata provider = OIDCProviderMetadata.parse(connection.get(document));
            if (!provider.getIssuer().getValue().equals(issuer)) {
                throw unavailable(
                        "it calls itself " + provider.getIssuer() + ", but api.oidc.issuer is " + issuer, null);
            }
            return provider;
        } catch (ParseException malformed) {
            throw unavailable(document + " is not OpenID Connect metadata: " + malformed.getMessage(), malformed);
        }
    }

    /** An endpoint from the metadata. Only a provider that is itself reached without TLS may name one without it. */
    private URI endpoint(String name, @Nullable URI uri) {
        try {
            Url url = Url.parse(String.valueOf(uri));
            if (url.scheme().equals("https")
                    || (ClientSettings.isProtected(url) && settings.issuer().startsWith("http:"))) {
                return url.toUri();
            }
        } catch (IllegalArgumentException malformed) {
            throw unavailable("its metadata has no valid " + name, malformed);
        }
        throw unavailable("its " + name + " is not an https:// URL", null);
    }

    private String authorizationUrl(SignInAttempt attempt, boolean askAgain) {
        Scope scope = new Scope("openid");
        settings.scopes().forEach(scope::add);
        return new AuthenticationRequest.Builder(ResponseType.CODE, scope, clientId, settings.redirectUri())
                .endpointURI(endpoint("authorization_endpoint", provider.getAuthorizationEndpointURI()))
                .prompt(askAgain ? new Prompt(Prompt.Type.LOGIN) : null)
                .state(new State(attempt.getState()))
                .nonce(new Nonce(attempt.getNonce()))
                .codeChallenge(new CodeVerifier(attempt.getCodeVerifier()), CodeChallengeMethod.S256)
                .build()
                .toURI()
                .toString();
    }

    private static AuthorizationSuccessResponse answer(ClientSettings settings, SignInAttempt attempt, String query) {
        AuthorizationResponse answer;
        try {
            answer = AuthorizationResponse.parse(settings.redirectUri(), URLUtils.parseParameters(query));
        } catch (ParseException | IllegalArgumentException malformed) {
            throw refused("the provider's answer is malformed", "try again", malformed);
        }
        if (!new State(attempt.getState()).equals(answer.getState())) {
            throw refused("the provider's answer belongs to another sign-in", "try again", null);
        }
        if (answer.getIssuer() != null && !answer.getIssuer().getValue().equals(settings.issuer())) {
            throw refused("the answer comes from another provider: " + answer.getIssuer(), "try again", null);
        }
        if (!answer.indicatesSuccess()) {
            ErrorObject error = answer.toErrorResponse().getErrorObject();
            throw refused(
                    ("access_denied".equals(error.getCode()) ? "it was cancelled, or " : "") + "the provider refused: "
                            + describe(error),
                    "",
                    null);
        }
        if (answer.toSuccessResponse().getAuthorizationCode() == null) {
            throw refused("the provider's answer has no code", "try again", null);
        }
        return answer.toSuccessResponse();
    }

    private OIDCTokens exchange(AuthorizationCode code, SignInAttempt attempt) throws ParseException {
        TokenRequest request = new TokenRequest.Builder(
                        endpoint("token_endpoint", provider.getTokenEndpointURI()),
                        authentication(),
                        new AuthorizationCodeGrant(
                                code, settings.redirectUri(), new CodeVerifier(attempt.getCodeVerifier())))
                .build();
        TokenResponse response = OIDCTokenResponseParser.parse(connection.send(request.toHTTPRequest()));
        if (!response.indicatesSuccess()) {
            ErrorObject error = response.toErrorResponse().getErrorObject();
            throw refused(
                    "the provider refused the code: " + describe(error),
                    "invalid_grant".equals(error.getCode())
                            ? "try again"
                            : "ask an administrator to check api.oidc.client_id and client_secret",
                    null);
        }
        if (!(response instanceof OIDCTokenResponse success)
                || success.getOIDCTokens().getIDToken() == null) {
            throw unavailable("it sent no ID token", null);
        }
        return success.getOIDCTokens();
    }

    /** Basic authentication is the standard's default. */
    private ClientAuthentication authentication() {
        List<ClientAuthenticationMethod> methods =
                Objects.requireNonNullElse(provider.getTokenEndpointAuthMethods(), List.of());
        Secret secret = new Secret(settings.clientSecret());
        return methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_POST)
                        && !methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                ? new ClientSecretPost(clientId, secret)
                : new ClientSecretBasic(clientId, secret);
    }

    /** Checks the signature, issuer, audience, times and nonce. Only the provider's published RSA and EC keys count. */
    private IDTokenClaimsSet verify(JWT idToken, SignInAttempt attempt) throws java.text.ParseException {
        JWKSet keys = JWKSet.parse(connection.get(endpoint("jwks_uri", provider.getJWKSetURI())));
        Set<JWSAlgorithm> algorithms = new HashSet<>(JWSAlgorithm.Family.RSA);
        algorithms.addAll(JWSAlgorithm.Family.EC);
        IDTokenValidator validator = new IDTokenValidator(
                provider.getIssuer(),
                clientId,
                new JWSVerificationKeySelector<SecurityContext>(algorithms, new ImmutableJWKSet<>(keys)),
                null);
        validator.setMaxClockSkew(CLOCK_SKEW_SECONDS_MAX);
        try {
            IDTokenClaimsSet claims = validator.validate(idToken, new Nonce(attempt.getNonce()));
            checkRecipientsAndStart(idToken.getJWTClaimsSet());
            return claims;
        } catch (BadJOSEException | JOSEException invalid) {
            String cause = algorithms.contains(idToken.getHeader().getAlgorithm())
                    ? String.valueOf(invalid.getMessage())
                    : "its algorithm is " + idToken.getHeader().getAlgorithm()
                            + ", and only RSA and ECDSA are accepted";
            throw refused(
                    "the provider's ID token is not valid: " + cause,
                    cause.matches("Expired.*|.*ahead of current time.*")
                            ? "check that the clocks of this node and the provider agree"
                            : "try again, or sign in with a token",
                    invalid);
        }
    }

    /** Nimbus accepts any token that has this client among its audiences, and ignores {@code nbf}. */
    private void checkRecipientsAndStart(JWTClaimsSet claims) throws BadJOSEException {
        Object party = claims.getClaim(IDTokenClaimsSet.AZP_CLAIM_NAME);
        if (party != null && !party.equals(settings.clientId())) {
            throw new BadJOSEException("it was issued to " + party + " (azp)");
        }
        for (String audience : claims.getAudience()) {
            if (!settings.clientId().equals(audience)
                    && !settings.trustedAudiences().contains(audience)) {
                throw new BadJOSEException("its audience " + audience + " is not in api.oidc.trusted_audiences");
            }
        }
        if (claims.getNotBeforeTime() != null
                && claims.getNotBeforeTime().toInstant().isAfter(Instant.now().plusSeconds(CLOCK_SKEW_SECONDS_MAX))) {
            throw new BadJOSEException("its start (nbf) is ahead of current time");
        }
    }

    /** UserInfo is read only for what the ID token lacks. */
    private Person person(IDTokenClaimsSet idToken, AccessToken access) throws ParseException {
        String subject = idToken.getSubject().getValue();
        Claims token = new Claims(idToken.toJSONObject());
        Optional<List<String>> groups = token.groups(settings.groupsClaim());
        if (groups.isEmpty() && token.isHeldElsewhere(settings.groupsClaim())) {
            throw refused(
                    "the provider left your groups out of the ID token because there are too many",
                    "ask an administrator to send only the groups that are assigned to the application, or to use"
                            + " application roles with groups_claim: roles",
                    null);
        }
        boolean complete = groups.isPresent()
                && token.name(settings.nameClaim()).isPresent()
                && token.isVerified(settings.groupsClaim());
        Claims more = new Claims(
                complete || provider.getUserInfoEndpointURI() == null ? Map.of() : userInfo(subject, access));
        requireVerified(settings.groupsClaim(), groups.isPresent() ? token : more, more);
        String name = Stream.of(settings.nameClaim(), "email", "name", "sub")
                .filter(claim -> !token.isUnverified(claim) && !more.isUnverified(claim))
                .flatMap(claim -> Stream.concat(token.name(claim).stream(), more.name(claim).stream()))
                .findFirst()
                .orElseThrow(() -> refused("the provider's ID token names nobody", "", null));
        return new Person(
                subject,
                name,
                groups.or(() -> more.groups(settings.groupsClaim())).orElse(List.of()));
    }

    /** People can enter any address or number, so one gives a role only if the provider has verified that very value. */
    private static void requireVerified(String claim, Claims source, Claims userInfo) {
        boolean confirmed = !source.isUnverified(claim)
                && userInfo.isVerified(claim)
                && userInfo.groups(claim).equals(source.groups(claim));
        if (source.groups(claim).isPresent() && !source.isVerified(claim) && !confirmed) {
            throw refused(
                    "roles are given by " + claim + ", but the provider has not verified yours (" + claim
                            + "_verified)",
                    "verify it at the provider, and try again",
                    null);
        }
    }

    private Map<String, Object> userInfo(String subject, AccessToken access) throws ParseException {
        UserInfoRequest request =
                new UserInfoRequest(endpoint("userinfo_endpoint", provider.getUserInfoEndpointURI()), access);
        UserInfoResponse response = UserInfoResponse.parse(connection.send(request.toHTTPRequest()));
        if (!response.indicatesSuccess()) {
            throw unavailable(
                    "UserInfo failed: " + describe(response.toErrorResponse().getErrorObject()), null);
        }
        UserInfo info = response.toSuccessResponse().getUserInfo();
        if (info == null) {
            throw unavailable("its UserInfo is signed or encrypted, and only plain JSON is supported", null);
        }
        if (!info.getSubject().getValue().equals(subject)) {
            throw refused("the provider's UserInfo describes somebody else", "try again", null);
        }
        return info.toJSONObject();
    }

    private static String describe(@Nullable ErrorObject error) {
        if (error == null) {
            return "no reason given";
        }
        return Objects.toString(error.getCode(), "HTTP " + error.getHTTPStatusCode())
                + (error.getDescription() == null ? "" : " (" + error.getDescription() + ")");
    }

    private static CallFailure refused(String text, String hint, @Nullable Throwable cause) {
        return new CallFailure(CallFailure.Kind.FORBIDDEN, ProviderConnection.bounded(text), hint, cause);
    }
}
