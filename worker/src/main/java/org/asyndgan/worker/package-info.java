/**
 * The life cycle that generator, site, trainer and live page share.
 *
 * <p>{@link org.asyndgan.worker.Worker} owns the process. {@link org.asyndgan.worker.WorkerLoop} waits for brokers and for a
 * run, lets the application's {@link org.asyndgan.worker.WorkerRole} open a {@link org.asyndgan.worker.RunTask}, and turns it.
 */
package org.asyndgan.worker;
