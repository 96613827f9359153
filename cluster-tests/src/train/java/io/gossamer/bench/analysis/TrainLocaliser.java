package io.gossamer.bench.analysis;

import ai.djl.Model;
import ai.djl.engine.Engine;
import ai.djl.ndarray.NDArray;
import ai.djl.ndarray.NDList;
import ai.djl.ndarray.NDManager;
import ai.djl.ndarray.types.Shape;
import ai.djl.nn.Activation;
import ai.djl.nn.Parameter;
import ai.djl.nn.SequentialBlock;
import ai.djl.nn.core.Linear;
import ai.djl.training.DefaultTrainingConfig;
import ai.djl.training.GradientCollector;
import ai.djl.training.Trainer;
import ai.djl.training.loss.Loss;
import ai.djl.training.optimizer.Optimizer;
import ai.djl.training.tracker.Tracker;
import io.gossamer.detect.locate.Perceptron;
import io.gossamer.detect.locate.Shortlist;
import io.gossamer.detect.locate.Tomography;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** Trains the neural localiser on simulated faults. Arguments: the file to write, and the seed. */
public final class TrainLocaliser {
    private static final int MESHES = 8_000;
    private static final int STEPS = 6_000;
    private static final int BATCH = 256;

    private TrainLocaliser() {}

    private record Example(float[] features, float label) {}

    public static void main(String[] arguments) throws IOException {
        int seed = Integer.parseInt(arguments[1]);
        // One thread makes the result reproducible. DJL must neither download anything nor report usage.
        System.setProperty("ai.djl.pytorch.num_threads", "1");
        System.setProperty("ai.djl.pytorch.num_interop_threads", "1");
        System.setProperty("ai.djl.offline", "true");
        System.setProperty("OPT_OUT_TRACKING", "true");
        Engine.getInstance().setRandomSeed(seed);
        SplittableRandom random = new SplittableRandom(seed);
        List<Example> examples = examples(random);
        Tracker rate = Tracker.cosine()
                .setBaseValue(0.005f)
                .optFinalValue(0.0001f)
                .setMaxUpdates(STEPS)
                .build();
        DefaultTrainingConfig config = new DefaultTrainingConfig(Loss.sigmoidBinaryCrossEntropyLoss())
                .optOptimizer(Optimizer.adam()
                        .optLearningRateTracker(rate)
                        .optWeightDecays(2e-5f)
                        .build());
        try (Model model = Model.newInstance("localiser")) {
            model.setBlock(network());
            try (Trainer trainer = model.newTrainer(config)) {
                trainer.initialize(new Shape(BATCH, Shortlist.FEATURES));
                for (int step = 0; step < STEPS; step++) {
                    step(
                            trainer,
                            random.ints(BATCH, 0, examples.size())
                                    .mapToObj(examples::get)
                                    .toList());
                }
                byte[] weights = export(model);
                verify(trainer, new Perceptron(weights), examples.subList(0, BATCH));
                Files.write(Path.of(arguments[0]), weights);
                System.out.printf(
                        "Trained %d weights on %d candidates%n", weights.length / Float.BYTES, examples.size());
            }
        }
    }

    private static List<Example> examples(SplittableRandom random) {
        List<Example> examples = new ArrayList<>();
        for (int mesh = 0; mesh < MESHES; mesh++) {
            SimulatedFaults faults = SimulatedFaults.forTraining(random);
            for (Shortlist.Entry entry : Shortlist.of(new Tomography(faults.observations()))) {
                examples.add(new Example(
                        entry.features(), Collections.disjoint(faults.truth(), entry.components()) ? 0 : 1));
            }
        }
        return examples;
    }

    private static SequentialBlock network() {
        SequentialBlock network = new SequentialBlock();
        for (int width : Perceptron.WIDTHS.subList(1, Perceptron.WIDTHS.size() - 1)) {
            network.add(Linear.builder().setUnits(width).build()).add(Activation.reluBlock());
        }
        return network.add(Linear.builder().setUnits(1).build());
    }

    private static void step(Trainer trainer, List<Example> batch) {
        try (NDManager manager = trainer.getManager().newSubManager()) {
            NDArray labels = manager.create(
                    batch.stream().map(example -> new float[] {example.label()}).toArray(float[][]::new));
            try (GradientCollector gradients = trainer.newGradientCollector()) {
                gradients.backward(
                        trainer.getLoss().evaluate(new NDList(labels), trainer.forward(inputs(manager, batch))));
            }
            trainer.step();
        }
    }

    private static NDList inputs(NDManager manager, List<Example> batch) {
        return new NDList(manager.create(batch.stream().map(Example::features).toArray(float[][]::new)));
    }

    private static byte[] export(Model model) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        for (Parameter parameter : model.getBlock().getParameters().values()) {
            for (float weight : parameter.getArray().toFloatArray()) {
                out.writeFloat(weight);
            }
        }
        return bytes.toByteArray();
    }

    /** The daemon's plain-Java inference must agree with the engine that trained the weights. */
    private static void verify(Trainer trainer, Perceptron exported, List<Example> batch) {
        float[] expected = Activation.sigmoid(
                        trainer.evaluate(inputs(trainer.getManager(), batch)).singletonOrThrow())
                .toFloatArray();
        for (int i = 0; i < expected.length; i++) {
            if (Math.abs(expected[i] - exported.probability(batch.get(i).features())) > 1e-4) {
                throw new IllegalStateException("The exported network disagrees with the trained one");
            }
        }
    }
}
