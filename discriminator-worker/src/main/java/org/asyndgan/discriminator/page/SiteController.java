package org.asyndgan.discriminator.page;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.HttpStatus;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Post;
import io.micronaut.http.annotation.Produces;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.asyndgan.base.FileTrouble;
import org.asyndgan.imaging.dataset.TrainingPair;
import org.asyndgan.imaging.image.EightBit;
import org.asyndgan.worker.page.Drawing;
import org.asyndgan.worker.page.Json;
import org.asyndgan.worker.page.PageFiles;
import org.asyndgan.worker.telemetry.WorkerHealth;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves a site's page and its JSON API. The browser caches no data. */
@Requires(env = "site")
@Controller("/")
@ExecuteOn(TaskExecutors.BLOCKING)
final class SiteController {

    private static final Logger LOG = LoggerFactory.getLogger(SiteController.class);
    private static final String PAGE = "index.html";

    private final PageFiles files =
            new PageFiles(SiteController.class, "/org/asyndgan/discriminator/page/", Set.of(PAGE, "site.js"));
    private final SiteView view;
    private final Participation participation;
    private final PageToken token;
    private final WorkerHealth health;
    private final MeterRegistry meters;

    SiteController(
            SiteView view, Participation participation, PageToken token, WorkerHealth health, MeterRegistry meters) {
        this.view = view;
        this.participation = participation;
        this.token = token;
        this.health = health;
        this.meters = meters;
    }

    @Get
    HttpResponse<byte[]> page() {
        return files.of(PAGE);
    }

    @Get("/page/{+name}")
    HttpResponse<byte[]> file(@PathVariable String name) {
        return files.of(name);
    }

    /** All but series and images. */
    @Get("/api/site")
    HttpResponse<String> site() {
        return fresh(new SiteStatus(
                view.summary(Instant.now()),
                participation.choice().name(),
                health.waitingFor(),
                bytes("asyndgan.kafka.sent"),
                bytes("asyndgan.kafka.received"),
                token.text()));
    }

    private Double bytes(String meter) {
        FunctionCounter counter = meters.find(meter).functionCounter();
        return counter == null ? null : (Double) counter.count();
    }

    @Get("/api/series")
    HttpResponse<String> series() {
        return fresh(view.series());
    }

    private static HttpResponse<String> fresh(Object value) {
        return HttpResponse.ok(Json.of(value))
                .contentType(MediaType.APPLICATION_JSON_TYPE)
                .header("Cache-Control", "no-store");
    }

    /** @param kind mask, overlay, synthetic, real (of the same mask) or nearest */
    @Get("/api/images/{number}/{row}/{kind}.png")
    @Produces(MediaType.IMAGE_PNG)
    HttpResponse<byte[]> image(@PathVariable long number, @PathVariable int row, @PathVariable String kind) {
        return view.image(number, row)
                .flatMap(judged -> view.real().flatMap(real -> drawn(judged, real, kind)))
                .map(png -> HttpResponse.ok(png).header("Cache-Control", "no-store"))
                .orElseGet(HttpResponse::notFound);
    }

    private static Optional<byte[]> drawn(JudgedImage judged, RealImages real, String kind) {
        return switch (kind) {
            case "mask" -> Optional.of(png(Drawing.MASK, real.synthetic(judged)));
            case "overlay" -> Optional.of(png(Drawing.OVERLAY, real.synthetic(judged)));
            case "real" -> Optional.of(png(Drawing.IMAGE, real.pair(judged.mask())));
            case "nearest" -> Optional.of(png(Drawing.IMAGE, real.nearest(judged)));
            case "synthetic" -> Optional.of(png(Drawing.IMAGE, real.synthetic(judged)));
            default -> Optional.empty();
        };
    }

    private static byte[] png(Drawing drawing, TrainingPair pair) {
        return drawing.png(pair.labels(), pair.image().dim(0), EightBit.encode(pair.image()));
    }

    /** @param choice take-part, pause or leave */
    @Post("/api/participation/{choice}")
    HttpResponse<String> choose(@PathVariable Participation.Choice choice) {
        LOG.info("Chosen on the page choice={}", choice);
        try {
            participation.choose(choice);
        } catch (IOException unsaved) {
            LOG.warn("A restart will forget choice={} because={}", choice, FileTrouble.reason(unsaved));
            return HttpResponse.status(HttpStatus.INSUFFICIENT_STORAGE);
        }
        return fresh(participation.choice().name());
    }

    /**
     * The status that the page polls.
     *
     * @param waitingFor what has to come before the worker does more
     * @param bytesSent by all Kafka clients of this process; null before they are there
     * @param bytesReceived likewise
     */
    record SiteStatus(
            SiteView.Summary site,
            String choice,
            String waitingFor,
            Double bytesSent,
            Double bytesReceived,
            String token) {}
}
