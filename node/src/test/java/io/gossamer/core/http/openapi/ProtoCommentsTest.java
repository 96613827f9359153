package io.gossamer.core.http.openapi;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ProtoCommentsTest {
    @Test
    void findsTheCommentsOfNestedDeclarations() {
        assertThat(ProtoComments.parse("p", """
                        // About the file.

                        service S {
                          // Does {it}.
                          // Twice.
                          rpc Do(A) returns (B);
                        }
                        message Empty {}
                        // An A.
                        message A {
                          message Inner {
                            string url = 1; // such as https://example.org/{id}
                          }
                          oneof choice {
                            // Above.
                            string one = 2; // behind, n = 3
                          }
                          map<string, string> labels = 3; // by name
                        }
                        """))
                .containsEntry("p.S", "")
                .containsEntry("p.S.Do", "Does {it}. Twice.")
                .containsEntry("p.A", "An A.")
                .containsEntry("p.A.Inner.url", "such as https://example.org/{id}")
                .containsEntry("p.A.one", "Above. behind, n = 3")
                .containsEntry("p.A.labels", "by name");
    }
}
