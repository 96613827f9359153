package io.gossamer.control.security.oidc;

import static io.gossamer.control.security.oidc.TestProvider.inSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.crypto.MACSigner;
import com.nimbusds.jose.jwk.RSAKey;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.PlainJWT;
import com.nimbusds.jwt.SignedJWT;
import io.gossamer.control.security.Secrets;
import io.gossamer.core.outbound.ClientTls;
import io.gossamer.core.rpc.CallFailure;
import io.gossamer.proto.SignInAttempt;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class OidcClientTest {
    private static final RSAKey OTHER_KEY = TestProvider.newKey();

    private TestProvider provider;
    private ClientTls tls = ClientTls.of(TestProvider.caPem(), "", "", true);
    private String secret = TestProvider.CLIENT_SECRET;
    private String groupsClaim = "groups";

    @BeforeEach
    void start() throws IOException {
        provider = new TestProvider();
    }

    @AfterEach
    void stop() {
        provider.close();
    }

    private ClientSettings settings() {
        return new ClientSettings(
                provider.issuer(),
                TestProvider.CLIENT_ID,
                secret,
                URI.create("https://mesh.example/"),
                List.of("profile"),
                List.of("project"),
                "preferred_username",
                groupsClaim,
                tls);
    }

    private static SignInAttempt attempt() {
        return SignInAttempt.newBuilder()
                .setState(Secrets.generate())
                .setNonce(Secrets.generate())
                .setCodeVerifier(Secrets.generate())
                .build();
    }

    private String answerTo(SignInAttempt attempt) {
        return provider.authorize(OidcClient.authorizationUrl(settings(), attempt, false));
    }

    private Person signIn() {
        SignInAttempt attempt = attempt();
        return OidcClient.redeem(settings(), attempt, answerTo(attempt));
    }

    private Person signIn(UnaryOperator<JWTClaimsSet.Builder> claims) {
        provider.claims = claims;
        return signIn();
    }

    private static void assertFails(ThrowingCallable step, CallFailure.Kind kind, String reason) {
        assertThatThrownBy(step).isInstanceOfSatisfying(CallFailure.class, failure -> {
            assertThat(failure.getMessage() + "; " + failure.hint()).contains(reason);
            assertThat(failure.kind()).isEqualTo(kind);
        });
    }

    private static void assertRefused(ThrowingCallable step, String reason) {
        assertFails(step, CallFailure.Kind.FORBIDDEN, reason);
    }

    @Test
    void signsInWithPkceAndEitherKindOfClientAuthentication() {
        SignInAttempt attempt = attempt();
        String url = OidcClient.authorizationUrl(settings(), attempt, false);
        assertThat(url).doesNotContain(attempt.getCodeVerifier(), secret);
        assertThat(TestProvider.form(URI.create(url).getRawQuery()))
                .containsEntry("code_challenge_method", "S256")
                .containsEntry("scope", "openid profile");
        assertThat(signIn()).isEqualTo(new Person("id-1", "ada", List.of("staff", "on-call")));

        provider.metadata.put("token_endpoint_auth_methods_supported", List.of("client_secret_post"));
        assertThat(signIn().name()).isEqualTo("ada");
    }

    @Test
    void refusesAnExpiredTokenButAllowsForClockSkew() {
        assertRefused(
                () -> signIn(claims -> claims.expirationTime(inSeconds(-180))), "Expired JWT; check that the clocks");
        assertRefused(() -> signIn(claims -> claims.issueTime(inSeconds(600))), "check that the clocks");
        assertThat(signIn(claims -> claims.expirationTime(inSeconds(-30))).name())
                .isEqualTo("ada");
        assertThat(signIn(claims -> claims.issueTime(inSeconds(90))).name()).isEqualTo("ada");
    }

    @Test
    void refusesAWronglyAddressedToken() {
        assertRefused(() -> signIn(claims -> claims.audience("grafana")), "audience");
        assertRefused(
                () -> signIn(claims ->
                        claims.audience(List.of("grafana", "gossamer")).claim("azp", "grafana")),
                "azp");
        assertRefused(() -> signIn(claims -> claims.issuer("https://other.example")), "issuer");
        assertRefused(() -> signIn(claims -> claims.claim("nonce", "another")), "nonce");
        assertRefused(() -> signIn(claims -> claims.claim("nonce", null)), "nonce");
    }

    @Test
    void refusesAReplayedCodeAndAReplayedToken() {
        SignInAttempt attempt = attempt();
        String answer = answerTo(attempt);
        OidcClient.redeem(settings(), attempt, answer);
        assertRefused(() -> OidcClient.redeem(settings(), attempt, answer), "invalid_grant");

        String recorded = provider.lastIdToken;
        provider.signer = claims -> recorded;
        assertRefused(this::signIn, "nonce");
    }

    @Test
    void refusesTheAnswerToAnotherAttempt() {
        SignInAttempt theirs = attempt();
        SignInAttempt ours = attempt();
        String answer = answerTo(theirs);
        assertRefused(() -> OidcClient.redeem(settings(), ours, answer), "another sign-in");
        assertRefused(
                () -> OidcClient.redeem(settings(), theirs, answer + "&iss=https://other.example"), "another provider");
        assertRefused(
                () -> OidcClient.redeem(settings(), ours, answer.replace(theirs.getState(), ours.getState())),
                "invalid_grant");
        assertRefused(() -> OidcClient.redeem(settings(), ours, "state=" + ours.getState()), "no code");
        assertRefused(
                () -> OidcClient.redeem(settings(), ours, "error=access_denied&state=" + ours.getState()),
                "the provider refused: access_denied");
        for (String junk : List.of("", "%zz=%", "state=&code=", "response=x")) {
            assertRefused(() -> OidcClient.redeem(settings(), ours, junk), "try again");
        }
    }

    @Test
    void refusesATokenThatThePublishedKeyDidNotSign() {
        provider.signer = claims -> new PlainJWT(claims).serialize();
        assertRefused(this::signIn, "its algorithm is none");

        provider.signer = claims -> TestProvider.sign(claims, OTHER_KEY);
        assertRefused(this::signIn, "no matching key");

        RSAKey impostor =
                new RSAKey.Builder(OTHER_KEY).keyID(provider.key.getKeyID()).build();
        provider.signer = claims -> TestProvider.sign(claims, impostor);
        assertRefused(this::signIn, "Invalid signature");

        provider.signer = claims -> {
            SignedJWT token = new SignedJWT(new JWSHeader(JWSAlgorithm.HS256), claims);
            try {
                token.sign(new MACSigner(provider.key.toPublicKey().getEncoded()));
            } catch (JOSEException failure) {
                throw new IllegalStateException(failure);
            }
            return token.serialize();
        };
        assertRefused(this::signIn, "its algorithm is HS256");
    }

    @Test
    void followsARotationOfTheProvidersKeyAtOnce() {
        signIn();
        provider.key = OTHER_KEY;
        assertThat(signIn().name()).isEqualTo("ada");
        provider.signer = claims -> TestProvider.sign(claims, TestProvider.FIRST_KEY);
        assertRefused(this::signIn, "no matching key");
    }

    @Test
    void findsGroupsInNestedClaimsAndInUserInfo() {
        groupsClaim = "resource_access.mesh.example.roles";
        assertThat(signIn(claims -> claims.claim(
                                "resource_access", Map.of("mesh.example", Map.of("roles", List.of("sre", 7)))))
                        .groups())
                .containsExactly("sre", "7");

        groupsClaim = "https://example.com/team";
        assertThat(signIn(claims -> claims).groups()).isEmpty();
        provider.userInfo = Map.of("sub", "id-1", groupsClaim, "sre");
        assertThat(signIn().groups()).containsExactly("sre");
        provider.userInfo = Map.of("sub", "id-2", groupsClaim, "sre");
        assertRefused(this::signIn, "somebody else");
    }

    @Test
    void explainsAGroupOverage() {
        assertRefused(
                () -> signIn(claims -> claims.claim("groups", null).claim("_claim_names", Map.of("groups", "src1"))),
                "there are too many; ask an administrator");
    }

    @Test
    void aNameIsOneShortLine() {
        assertThat(signIn(claims -> claims.claim("preferred_username", " Zoë\r\nBcc: x\u202e<b> "))
                        .name())
                .isEqualTo("Zoë\\r\\nBcc: x\\u202e<b>");
        assertThat(signIn(claims -> claims.claim("preferred_username", "x".repeat(5000)))
                        .name())
                .hasSize(128);
        assertThat(signIn(claims -> claims.claim("preferred_username", " ").claim("email", "ada@example.com"))
                        .name())
                .isEqualTo("ada@example.com");
        assertThat(signIn(claims -> claims.claim("preferred_username", null)).name())
                .isEqualTo("id-1");
    }

    @Test
    void namesWhatIsWrongWithTheSetUp() {
        secret = "mistyped";
        assertRefused(
                this::signIn, "invalid_client; ask an administrator to check api.oidc.client_id and client_secret");

        provider.metadata.put("token_endpoint", provider.issuer().replace("https", "http") + "/token_endpoint");
        assertFails(this::signIn, CallFailure.Kind.UNAVAILABLE, "token_endpoint is not an https:// URL");

        provider.metadata.put("authorization_endpoint", "javascript:alert(1)");
        assertFails(this::signIn, CallFailure.Kind.UNAVAILABLE, "no valid authorization_endpoint");

        provider.metadata.put("issuer", provider.issuer() + "/");
        assertFails(this::signIn, CallFailure.Kind.UNAVAILABLE, "it calls itself " + provider.issuer() + "/,");

        tls = ClientTls.SYSTEM;
        assertFails(this::signIn, CallFailure.Kind.UNAVAILABLE, "not signed by a trusted authority");
    }

    @Test
    void aSecondAudienceMustBeTrusted() {
        assertRefused(
                () -> signIn(claims ->
                        claims.audience(List.of("gossamer", "grafana")).claim("azp", "gossamer")),
                "grafana is not in api.oidc.trusted_audiences");
        assertThat(signIn(claims -> claims.audience(List.of("gossamer", "project")))
                        .name())
                .isEqualTo("ada");
    }

    @Test
    void refusesATokenThatIsNotValidYet() {
        assertRefused(() -> signIn(claims -> claims.notBeforeTime(inSeconds(600))), "check that the clocks");
        assertThat(signIn(claims -> claims.notBeforeTime(inSeconds(60))).name()).isEqualTo("ada");
    }

    @Test
    void aProviderThatAnnouncesTheIssuerParameterMustSendIt() {
        provider.metadata.put("authorization_response_iss_parameter_supported", true);
        assertRefused(this::signIn, "lacks the iss parameter");

        SignInAttempt attempt = attempt();
        assertThat(OidcClient.redeem(settings(), attempt, answerTo(attempt) + "&iss=" + provider.issuer())
                        .name())
                .isEqualTo("ada");
    }

    @Test
    void onlyAVerifiedAddressGivesARole() {
        groupsClaim = "email";
        String address = "ada@example.com";
        for (Object flag : new Object[] {false, "false", null}) {
            assertRefused(
                    () -> signIn(claims -> claims.claim("email", address).claim("email_verified", flag)),
                    "not verified");
        }
        provider.userInfo = Map.of("sub", "id-1", "email", "other@example.com", "email_verified", true);
        assertRefused(this::signIn, "not verified");
        provider.userInfo = Map.of("sub", "id-1", "email", address, "email_verified", "true");
        assertThat(signIn().groups()).containsExactly(address);

        provider.userInfo = Map.of("sub", "id-1", "email", address, "email_verified", false);
        assertRefused(() -> signIn(claims -> claims), "not verified");
        assertThat(signIn(claims -> claims.claim("email", address).claim("email_verified", true))
                        .groups())
                .containsExactly(address);
    }

    @Test
    void anUnverifiedAddressIsNoName() {
        assertThat(signIn(claims -> claims.claim("preferred_username", null)
                                .claim("email", "boss@example.com")
                                .claim("email_verified", false))
                        .name())
                .isEqualTo("id-1");
    }
}
