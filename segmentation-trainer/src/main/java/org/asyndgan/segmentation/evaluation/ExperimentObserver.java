package org.asyndgan.segmentation.evaluation;

/** Receives the progress of an experiment, on the thread that trains. An exception thrown here aborts training. */
public interface ExperimentObserver {

    /** Called when a stage starts, such as {@code U-Net on real-all}. */
    void stage(String what);

    /** Reports a result or remark within the stage. */
    void note(String what);

    /**
     * Reports progress within the stage; may be called at every step.
     *
     * @param unit the unit of work, such as {@code steps}
     * @param details extra text, such as the losses; may be empty
     */
    void progress(String unit, long done, long total, String details);
}
