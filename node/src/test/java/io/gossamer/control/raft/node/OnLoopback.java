package io.gossamer.control.raft.node;

import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** A test with a mesh of its own on loopback, whose hosts end with it. */
@Tag("daemons")
abstract class OnLoopback {
    @TempDir
    Path root;

    LoopbackMesh mesh;

    @BeforeEach
    void open() {
        mesh = new LoopbackMesh(root);
    }

    @AfterEach
    void close() {
        mesh.close();
    }
}
