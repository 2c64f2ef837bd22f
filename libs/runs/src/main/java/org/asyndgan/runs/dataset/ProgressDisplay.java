package org.asyndgan.runs.dataset;

/** Where long work on a data set shows its progress, without knowing the terminal. */
public interface ProgressDisplay {

    void stage(String title);

    void progress(String unit, long done, long total, String detail);

    void note(String text);
}
