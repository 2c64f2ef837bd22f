/**
 * The life cycle shared by the generator, the sites, the trainer and the live page.
 *
 * <p>{@link org.asyndgan.worker.Worker} owns the process. {@link org.asyndgan.worker.WorkerLoop} waits for brokers and
 * for a run, lets the application's {@link org.asyndgan.worker.WorkerRole} open a {@link org.asyndgan.worker.RunTask},
 * and polls it.
 */
package org.asyndgan.worker;
