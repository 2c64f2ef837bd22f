package org.asyndgan.live;

import io.micronaut.context.annotation.Requires;
import io.micronaut.http.HttpResponse;
import io.micronaut.http.MediaType;
import io.micronaut.http.annotation.Controller;
import io.micronaut.http.annotation.Get;
import io.micronaut.http.annotation.PathVariable;
import io.micronaut.http.annotation.Produces;
import io.micronaut.http.annotation.QueryValue;
import io.micronaut.scheduling.TaskExecutors;
import io.micronaut.scheduling.annotation.ExecuteOn;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import org.asyndgan.live.view.RunSummary;
import org.asyndgan.runtime.page.Drawing;
import org.asyndgan.runtime.page.PageFiles;
import org.asyndgan.runtime.page.Series;

/** Serves the page's files and the run's summary, series and previews. */
@Requires(env = "live")
@Controller
@ExecuteOn(TaskExecutors.BLOCKING)
record RunController(ShownRun shown, InstantSource clock) {

    private static final int MAX_NAMES = 2000;

    private static final PageFiles FILES = new PageFiles(
            RunController.class,
            "/org/asyndgan/live/page/",
            Set.of("index.html", "live.js", "sites.js", "strip.js", "view.js"));

    @Get
    HttpResponse<byte[]> page() {
        return FILES.of("index.html");
    }

    @Get("/page/{+name}")
    HttpResponse<byte[]> file(@PathVariable String name) {
        return FILES.of(name);
    }

    @Get("/api/run")
    RunSummary run() {
        return shown.view().summary(clock.instant());
    }

    /** Returns the series with the given comma-separated names. */
    @Get("/api/series")
    Series.Table series(@QueryValue String names) {
        return shown.view().series(List.of(names.split(",", MAX_NAMES)));
    }

    @Get("/api/across/{kind}")
    Series.Table across(@PathVariable String kind) {
        return shown.view().across(kind);
    }

    @Get("/api/segmentation")
    Series.Table segmentation() {
        return shown.view().segmentation();
    }

    /** Renders a preview; {@code kind} is image, mask or overlay. */
    @Get("/api/previews/{step}/{probe}/{kind}.png")
    @Produces(MediaType.IMAGE_PNG)
    HttpResponse<byte[]> preview(@PathVariable long step, @PathVariable int probe, @PathVariable String kind) {
        return shown.view()
                .previewAt(step, probe)
                .flatMap(preview -> Drawing.of(kind)
                        .map(drawing -> drawing.png(
                                preview.labels(), preview.image(), shown.view().run())))
                .map(png -> HttpResponse.ok(png).header("Cache-Control", "private, max-age=3600"))
                .orElseGet(HttpResponse::notFound);
    }
}
