package io.gossamer.bench.protocol;

import java.util.random.RandomGenerator;

/** Generated networks that resemble real deployments. Each has a regression limit for the median relative error of RTT estimates. */
enum NetworkModel {
    /** Two pods of three racks. RTT depends on the switch tier that a packet climbs to. */
    DATA_CENTRE(0.03) {
        @Override
        double rttSeconds(Host a, Host b, RandomGenerator random) {
            return a.site() == b.site() ? 80e-6 : a.site() / 3 == b.site() / 3 ? 190e-6 : 340e-6;
        }
    },
    /** Six regions around the globe, joined along great circles. */
    CLOUD_REGIONS(0.06) {
        @Override
        double rttSeconds(Host a, Host b, RandomGenerator random) {
            return 0.0012 + backboneSeconds(a, b);
        }
    },
    /** Offices behind access lines of 2 to 40 ms that all meet in one hub. */
    BRANCH_OFFICES(0.06) {
        @Override
        double rttSeconds(Host a, Host b, RandomGenerator random) {
            return a.accessSeconds() + b.accessSeconds();
        }
    },
    /** Regions and access lines, where one path in five is 60% longer. No coordinates can fit these exactly. */
    INTERNET(0.22) {
        @Override
        double rttSeconds(Host a, Host b, RandomGenerator random) {
            double detour = random.nextInt(5) == 0 ? 1.6 : 1;
            return a.accessSeconds() + b.accessSeconds() + detour * backboneSeconds(a, b);
        }
    };

    static final int HOSTS = 36;

    /** Degrees of latitude and longitude: Frankfurt, Dublin, Virginia, Oregon, Singapore, São Paulo. */
    private static final double[][] SITES = {{50, 9}, {53, -6}, {39, -77}, {46, -120}, {1, 104}, {-24, -47}};

    /** There and back along one Earth radius of fibre, with routes 1.4 times the direct distance. */
    private static final double SECONDS_PER_RADIAN = 2 * 1.4 * 6_371 / 200_000;

    private final double medianErrorMax;

    record Host(int site, double accessSeconds) {}

    NetworkModel(double medianErrorMax) {
        this.medianErrorMax = medianErrorMax;
    }

    double medianErrorMax() {
        return medianErrorMax;
    }

    abstract double rttSeconds(Host a, Host b, RandomGenerator random);

    /** A symmetric matrix of RTTs in seconds. */
    double[][] generate(RandomGenerator random) {
        Host[] hosts = new Host[HOSTS];
        double[][] rtts = new double[HOSTS][HOSTS];
        for (int a = 0; a < HOSTS; a++) {
            hosts[a] = new Host(a % SITES.length, 0.002 + 0.038 * random.nextDouble());
            for (int b = 0; b < a; b++) {
                rtts[a][b] = rttSeconds(hosts[a], hosts[b], random);
                rtts[b][a] = rtts[a][b];
            }
        }
        return rtts;
    }

    private static double backboneSeconds(Host a, Host b) {
        double latitudeA = Math.toRadians(SITES[a.site()][0]);
        double latitudeB = Math.toRadians(SITES[b.site()][0]);
        double longitudes = Math.toRadians(SITES[a.site()][1] - SITES[b.site()][1]);
        double cosine = StrictMath.sin(latitudeA) * StrictMath.sin(latitudeB)
                + StrictMath.cos(latitudeA) * StrictMath.cos(latitudeB) * StrictMath.cos(longitudes);
        return SECONDS_PER_RADIAN * StrictMath.acos(Math.min(1, cosine));
    }
}
