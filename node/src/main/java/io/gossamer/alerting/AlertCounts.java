package io.gossamer.alerting;

/** Open alerts by state. Inhibited alerts are not counted; {@code silenced} counts firing alerts that are silenced. */
public record AlertCounts(int firing, int pending, int silenced, int recovering) {
    /** The firing alerts whose trouble goes on. */
    public int present() {
        return firing - recovering;
    }
}
