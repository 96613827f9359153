package io.gossamer.control.security.oidc;

import java.util.List;

/**
 * Someone for whom the provider has vouched.
 *
 * @param subject the provider's permanent id of the account
 * @param name one short line without control characters
 */
public record Person(String subject, String name, List<String> groups) {}
