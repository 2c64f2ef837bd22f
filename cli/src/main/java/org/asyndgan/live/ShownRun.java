package org.asyndgan.live;

import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.exceptions.HttpStatusException;
import jakarta.inject.Singleton;
import java.util.Optional;
import org.asyndgan.live.view.RunView;

/** Passes the view from the worker thread to the HTTP threads. */
@Requires(env = "live")
@Singleton
public final class ShownRun {

    private volatile Optional<RunView> view = Optional.empty();

    /** Shows a view until the returned handle is closed. */
    public AutoCloseable show(RunView shown) {
        view = Optional.of(shown);
        return () -> view = Optional.empty();
    }

    RunView view() {
        return view.orElseThrow(
                () -> new HttpStatusException(HttpStatus.NOT_FOUND, "Waiting for the brokers or for a run."));
    }
}
