package io.gossamer.network.targets.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.gossamer.network.targets.spec.Outcome;
import io.netty.channel.embedded.EmbeddedChannel;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Name servers that are silent until a test lets them answer. */
class LookupTest {
    private final EmbeddedChannel channel = new EmbeddedChannel();
    private final List<Runnable> asked = new ArrayList<>();
    private final Lookup lookup = new Lookup(asked::add, channel.eventLoop());
    private final List<InetAddress> found = new ArrayList<>();

    @AfterEach
    void close() {
        channel.close();
    }

    private Lookup.Asked ask(String name) {
        return lookup.start(name, (addresses, problem) -> found.add(addresses.get(0)));
    }

    private void answer(int at) {
        asked.get(at).run();
        channel.runPendingTasks();
    }

    @Test
    void aSilentNameServerDelaysNoOtherName() {
        Lookup.Asked silent = ask("silent.invalid");
        ask("localhost");
        assertThat(asked).as("both at once").hasSize(2);
        answer(1);

        assertThat(found).singleElement().matches(InetAddress::isLoopbackAddress);
        assertThat(silent.late().kind()).isEqualTo(Outcome.Kind.FAILED);
    }

    @Test
    void aNameIsAskedForOnceHoweverManyWaitForIt() {
        Lookup.Asked impatient = ask("localhost");
        ask("localhost");
        ask("localhost");
        assertThat(asked).hasSize(1);

        assertThat(impatient.late().kind()).isEqualTo(Outcome.Kind.FAILED);
        answer(0);
        assertThat(found).hasSize(2);

        ask("localhost");
        assertThat(asked).as("the next one asks anew").hasSize(2);
    }

    @Test
    void aHostWithoutAThreadLeftSaysSoAndTheNextLookUpWorks() {
        List<Outcome> problems = new ArrayList<>();
        Lookup poor = new Lookup(
                task -> {
                    if (problems.isEmpty()) {
                        throw new OutOfMemoryError("unable to create native thread");
                    }
                    task.run();
                },
                channel.eventLoop());
        poor.start("localhost", (address, problem) -> problems.add(problem));
        assertThat(problems).singleElement().matches(problem -> problem.kind() == Outcome.Kind.UNKNOWN);

        poor.start("localhost", (addresses, problem) -> found.add(addresses.get(0)));
        channel.runPendingTasks();
        assertThat(found).singleElement().matches(InetAddress::isLoopbackAddress);
    }

    @Test
    void aNameThatOnlyStoodInLineSaysNothingOfItsTarget() {
        for (int name = 0; name < Lookup.RUNNING_MAX; name++) {
            ask(name == 0 ? "localhost" : "silent-" + name + ".invalid");
        }
        Lookup.Asked late = ask("localhost.");
        assertThat(asked).hasSize(Lookup.RUNNING_MAX);
        assertThat(late.late().kind()).isEqualTo(Outcome.Kind.UNKNOWN);

        answer(0);
        assertThat(asked).as("its turn comes all the same").hasSize(Lookup.RUNNING_MAX + 1);
    }
}
